package containercmd

import (
	"cmp"
	"context"
	"errors"
	"io"
	"path"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"

	agent "github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// errNoSession means that the agent in the container did not respond, so the command has not run. The agent may be too old to support
// sessions.
var errNoSession = errors.New("the agent did not start a session")

func (p pod) hasAgent(container string) bool {
	return slices.ContainsFunc(slices.Concat(p.Spec.InitContainers, p.Spec.Containers), func(c corev1.Container) bool {
		return c.Name == container &&
			slices.ContainsFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == path.Dir(agent.AgentCommand()[0]) })
	})
}

// takesSettings reports whether a container has an agent of chart 0.4.0 or later, which can set a command's variables and working
// directory.
func (p pod) takesSettings(container string) bool {
	return p.Annotations[names.AnnotationPreparation] != "" && p.hasAgent(container)
}

// execByAgent runs a command in a session of the container's agent. If user is empty, the command runs as the container's user.
func (p pod) execByAgent(ctx context.Context, container, user string, command []string, s remotecommand.StreamOptions) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	input, toAgent := io.Pipe()
	fromAgent, output := io.Pipe()
	lastWords := make(chan string, 1)
	go func() {
		said := &headBuffer{}
		streams := remotecommand.StreamOptions{Stdin: input, Stdout: output}
		if user != "" {
			streams.Stderr = said
		}
		query := queryOf(streams)
		query.Set("container", container)
		query["command"] = asUser(user, append(agent.AgentCommand(), p.author(ctx)...))
		query["runs"] = withoutValues(command) // The API server ignores this parameter, but records it in the audit log.
		err := p.exec(ctx, query, streams)
		if errors.As(err, new(exec.CodeExitError)) { // The streams are closed, so reading said.text is safe.
			lastWords <- said.text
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
	if err == nil && code != 0 {
		return terminal.Exit(code)
	}
	return err
}
