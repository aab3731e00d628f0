package subresources

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strconv"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/agent"
	"github.com/steading-dev/steading/providers/engine/agent/shimcmd"
	"github.com/steading-dev/steading/providers/engine/subresources/forward"
	"github.com/steading-dev/steading/providers/internal/relay"
)

const installTimeout = 2 * time.Minute

var errNoForwarder = errors.New("cannot run " + shimcmd.Path + " in the container, which may be out of memory or processes")

// servePort connects the caller to a port on the container's loopback interface. Docker's API has no call for that, and the provider often
// cannot reach published ports, so a command in the container opens the connection.
func (s *server) servePort(w http.ResponseWriter, r *http.Request, c container) error {
	port := r.URL.Query().Get("port")
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 {
		return kerrors.NewBadRequest("port must be a number from 1 to 65535")
	}
	if err := c.running(); err != nil {
		return err
	}
	relay.Stream(w, r, func(ctx context.Context, streams relay.Streams) error {
		if err := c.connect(ctx, port, streams); !errors.Is(err, errNoForwarder) || ctx.Err() != nil {
			return err
		}
		if err := s.install(ctx, c); err != nil {
			return err
		}
		return c.connect(ctx, port, streams)
	})
	return nil
}

// connect forwards the streams to a port in the container. It does not read or write the streams until the agent's forward command has
// reported success, so that a failed call can be retried.
func (c container) connect(ctx context.Context, port string, s relay.Streams) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	stdin, send := io.Pipe()
	received, stdout := io.Pipe()
	context.AfterFunc(ctx, func() { _, _ = stdin.Close(), received.Close() })
	go func() {
		command := engine.Command{Args: []string{shimcmd.Path, forward.Command, port}}
		_, err := c.engine.Exec(ctx, c.ID, command, engine.Streams{Stdin: stdin, Stdout: stdout})
		stdout.CloseWithError(err)
	}()
	output := bufio.NewReader(received)
	switch greeting, _ := output.ReadSlice('\n'); string(greeting) {
	case forward.Connected:
	case forward.Refused:
		return fmt.Errorf("nothing listens on port %s in the container", port)
	default:
		return errNoForwarder
	}
	go func() {
		_, _ = io.Copy(send, s.Stdin)
		_ = send.Close()
	}()
	_, err := io.Copy(s.Stdout, output)
	return err
}

// install installs the agent in a container. Concurrent calls share one installation, because browsers and editors open several connections
// at once. The installation ignores cancellation, because they may drop the connection that started it.
func (s *server) install(ctx context.Context, c container) error {
	_, err, _ := s.installs.Do(c.ref.UID, func() (any, error) {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), installTimeout)
		defer cancel()
		return nil, agent.Container{Engine: c.engine, ID: c.ID}.Install(ctx)
	})
	return err
}
