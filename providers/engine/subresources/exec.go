package subresources

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strings"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/relay"
)

// serveExec serves an exec request. The agent is installed in the container when SSH is requested.
func (s *server) serveExec(w http.ResponseWriter, r *http.Request, c container) error {
	query := r.URL.Query()
	command, err := commandOf(query)
	if err != nil {
		return err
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
		return runCommand(ctx, c, command, streamsOf(ctx, query, to))
	})
	return nil
}

// commandOf reads the parameters command and tty, which mean the same as for pods, and user, workingDir and env (as NAME=VALUE).
func commandOf(query url.Values) (engine.Command, error) {
	c := engine.Command{
		Args: query["command"], TTY: query.Get("tty") == "true", User: query.Get("user"), WorkingDir: query.Get("workingDir"), Env: map[string]string{},
	}
	switch {
	case len(c.Args) == 0:
		return c, kerrors.NewBadRequest("the command parameter is missing")
	case c.WorkingDir != "" && !path.IsAbs(c.WorkingDir):
		return c, kerrors.NewBadRequest("on a machine, the working directory must be an absolute path")
	}
	for _, variable := range query["env"] {
		name, value, found := strings.Cut(variable, "=")
		if name == "" || !found {
			return c, kerrors.NewBadRequest("an environment variable must have the form NAME=VALUE")
		}
		c.Env[name] = value
	}
	return c, nil
}

// serveAttach connects the caller to the container's main process, until that process exits or the caller disconnects.
func serveAttach(w http.ResponseWriter, r *http.Request, c container) error {
	if err := c.running(); err != nil {
		return err
	}
	relay.Stream(w, r, func(ctx context.Context, to relay.Streams) error {
		return c.engine.Attach(ctx, c.ID, streamsOf(ctx, r.URL.Query(), to))
	})
	return nil
}

// streamsOf converts the caller's streams. The process gets input only with the parameter stdin=true.
func streamsOf(ctx context.Context, query url.Values, to relay.Streams) engine.Streams {
	streams := engine.Streams{Stdout: to.Stdout, Stderr: to.Stderr, Resize: sizes(ctx, to.Resize)}
	if query.Get("stdin") == "true" {
		streams.Stdin = to.Stdin
	}
	return streams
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
