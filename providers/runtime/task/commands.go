package task

import (
	"context"
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	utilcache "k8s.io/apimachinery/pkg/util/cache"

	"github.com/steading-dev/steading/providers/runtime/clusterclient"
)

// commandLife is how long a command is tracked. It exceeds the longest hook timeout.
const commandLife = 7 * time.Hour

var errTimeout = errors.New("the hook timed out")

// commands tracks the hook commands that this provider process runs, because a hook may take longer than a reconcile. The process that sets
// a hook's state to Running always has its command here. If a hook is Running but has no command here, the provider was restarted, and the
// earlier process may have started the hook.
type commands struct {
	mu  sync.Mutex
	all *utilcache.Expiring
}

func newCommands() *commands { return &commands{all: utilcache.NewExpiring()} }

// A command is one attempt to run a hook. Its result may be read once done is closed.
type command struct {
	once   sync.Once
	cancel func()
	done   chan struct{}
	output clusterclient.Output
	err    error
}

func (c *commands) plan(key string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, planned := c.all.Get(key); !planned {
		c.all.Set(key, &command{cancel: func() {}, done: make(chan struct{})}, commandLife)
	}
}

// planned returns the command for a key, or nil if an earlier provider process planned it.
func (c *commands) planned(key string) *command {
	kept, _ := c.all.Get(key)
	planned, _ := kept.(*command)
	return planned
}

// start starts the command unless it was already started, and reports whether it has finished. It waits briefly for the command to finish,
// because most hooks are short.
func (c *command) start(ctx context.Context, timeout time.Duration, run func(context.Context) (clusterclient.Output, error)) bool {
	c.once.Do(func() {
		// The context is canceled instead of timing out, so that a slow hook does not trip the cluster's breaker.
		ctx, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
		c.cancel = func() { cancel(nil) }
		go func() {
			defer close(c.done)
			defer cancel(nil)
			defer time.AfterFunc(timeout, func() { cancel(errTimeout) }).Stop()
			c.output, c.err = run(ctx)
			if c.err != nil && errors.Is(context.Cause(ctx), errTimeout) {
				c.err = errTimeout
			}
		}()
	})
	select {
	case <-c.done:
		return true
	case <-time.After(livePoll):
		return false
	}
}
