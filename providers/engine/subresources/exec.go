package subresources

import (
	"context"
	"fmt"
	"net/http"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/relay"
)

// serveExec serves an exec request. The parameters command, stdin and tty mean the same as for pods. The agent is installed in the
// container when SSH is requested.
func (s *server) serveExec(w http.ResponseWriter, r *http.Request, c container) error {
	query := r.URL.Query()
	command := engine.Command{Args: query["command"], TTY: query.Get("tty") == "true"}
	if len(command.Args) == 0 {
		return kerrors.NewBadRequest("the command parameter is missing")
	}
	if err := c.running(); err != nil {
		return err
	}
	if slices.Equal(command.Args, session.SSHCommand()) {
		if c.raw {
			return kerrors.NewBadRequest("a raw workload uses the host's filesystem, where Steading does not install its agent: copy files with scp")
		}
		if err := s.install(r.Context(), c); err != nil {
			return fmt.Errorf("cannot copy Steading's agent into the container: %w", err)
		}
	}
	relay.Stream(w, r, func(ctx context.Context, to relay.Streams) error {
		streams := engine.Streams{Stdout: to.Stdout, Stderr: to.Stderr, Resize: sizes(ctx, to.Resize)}
		if query.Get("stdin") == "true" {
			streams.Stdin = to.Stdin
		}
		code, err := c.engine.Exec(ctx, c.ID, command, streams)
		if err != nil {
			return err
		}
		return relay.Exited(code)
	})
	return nil
}

func sizes(ctx context.Context, from <-chan relay.Size) <-chan engine.Size {
	to := make(chan engine.Size)
	go func() {
		for ctx.Err() == nil {
			select {
			case <-ctx.Done():
			case size := <-from:
				select {
				case <-ctx.Done():
				case to <- engine.Size{Rows: size.Height, Columns: size.Width}:
				}
			}
		}
	}()
	return to
}
