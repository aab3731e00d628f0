package containercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"

	agent "github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// errNoSession means that the agent in the container did not respond, so the command has not run.
var errNoSession = errors.New("the agent did not start a session")

// execByAgent runs a command in a session of the container's agent. If user is empty, the command runs as the container's user.
func (p pod) execByAgent(ctx context.Context, container, user string, command []string, s remotecommand.StreamOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	input, toAgent := io.Pipe()
	fromAgent, output := io.Pipe()
	lastWords := make(chan string, 1)
	go func() {
		said := &containerexec.Head{}
		streams := remotecommand.StreamOptions{Stdin: input, Stdout: output, Stderr: said}
		query := queryOf(streams)
		query.Set("container", container)
		query["command"] = asUser(user, append(agent.AgentCommand(), p.remote().AgentArguments(containerexec.GitAuthor(ctx))...))
		query["runs"] = withoutValues(command) // The API server ignores this parameter, but records it in the audit log.
		err := p.exec(ctx, query, streams)
		if errors.As(err, new(exec.CodeExitError)) { // The streams are closed, so reading said.Text is safe.
			lastWords <- said.Text
		}
		close(lastWords)
		_ = input.CloseWithError(err) // Closing a pipe cannot fail.
		output.CloseWithError(err)
	}()
	client, err := agent.Dial(fromAgent, toAgent)
	if err != nil && user != "" {
		return explainUser(user, cmp.Or(<-lastWords, err.Error()))
	}
	if err != nil {
		return errNoSession
	}
	c := agent.Command{Args: command, Stdin: s.Stdin, Stdout: s.Stdout, Stderr: s.Stderr}
	if s.Tty {
		c.Terminal = func() *agent.Size {
			if size := s.TerminalSizeQueue.Next(); size != nil {
				return &agent.Size{Columns: size.Width, Rows: size.Height}
			}
			return nil
		}
	}
	code, err := client.Run(ctx, c)
	switch {
	case errors.Is(err, agent.ErrConnectionLost):
		return withReason(err, lastWords)
	case err == nil && code != 0:
		return terminal.Exit(code)
	}
	return err
}

// withReason adds the agent's own error message to the error of a lost connection, such as after a revocation. The wait is limited, because
// the agent may keep running to reap leftover processes.
func withReason(lost error, lastWords <-chan string) error {
	select {
	case text := <-lastWords:
		if reason := strings.TrimSpace(text); reason != "" {
			return fmt.Errorf("%s\n%w", reason, lost)
		}
	case <-time.After(2 * time.Second):
	}
	return lost
}
