package node

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// pingInterval is the interval between pings, and the maximum delay between connection attempts.
	pingInterval = 10 * time.Second
	// responseTimeout is how long a node may take to respond to a ping, or to describe itself.
	responseTimeout = 30 * time.Second
)

// A connection holds a node's engine and its last connection error. While the node is unreachable, callers get that error immediately,
// instead of each waiting for a timeout.
type connection struct {
	engine   engine.Engine
	endpoint string
	digest   [sha256.Size]byte
	close    context.CancelFunc
	failure  atomic.Pointer[error]
}

func (c *connection) get() (engine.Engine, error) {
	if err := c.failure.Load(); err != nil {
		return nil, *err
	}
	return c.engine, nil
}

// follow watches the node until ctx is done, and restarts the watch when it ends. It runs the callback `turned` when a watch starts, and
// when the connection error changes.
func (c *connection) follow(ctx context.Context, turned func(), changed func(engine.Ref)) {
	defer c.engine.Close() //nolint:errcheck // No caller is left to report the error to.
	for pause := time.Second; ; pause = min(2*pause, pingInterval) {
		var started atomic.Bool
		err := c.watch(ctx, func() {
			started.Store(true)
			c.failure.Store(nil)
			turned()
		}, changed)
		if started.Load() && !errors.Is(err, errNoResponse) {
			pause = time.Second // A watch can end on a healthy node, so retry soon.
		} else if before := c.failure.Swap(&err); before == nil || framework.Clean(*before).Error() != framework.Clean(err).Error() {
			turned()
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait.Jitter(pause, 0.2)):
		}
	}
}

var errNoResponse = errors.New("the node does not respond")

// watch watches the node's events until the watch or a ping fails. The ping is needed because a hung node, like an idle one, sends no
// events.
func (c *connection) watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	ctx, end := context.WithCancelCause(ctx)
	defer end(nil)
	go func() {
		err := wait.PollUntilContextCancel(ctx, pingInterval, false, func(ctx context.Context) (bool, error) {
			ctx, cancel := context.WithTimeout(ctx, responseTimeout)
			defer cancel()
			return false, c.engine.Ping(ctx)
		})
		end(fmt.Errorf("%w: %w", errNoResponse, err))
	}()
	err := c.engine.Watch(ctx, started, changed)
	return cmp.Or(context.Cause(ctx), err, errNoResponse)
}
