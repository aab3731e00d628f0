package containercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"

	"golang.org/x/crypto/ssh"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"

	"github.com/steading-dev/steading/agent/message"
	agent "github.com/steading-dev/steading/agent/session"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// SSHOptions configure [SSH].
type SSHOptions struct {
	// Service is empty for the runtime.
	Service string
	// Wake starts an environment that is idle or outside its hours, and waits for one that is starting.
	Wake bool
	// Progress receives progress messages. It may be nil.
	Progress io.Writer
}

// SSH opens an SSH connection to the agent in an environment's runtime or in one of its services. name is NAME or TENANT/NAME. The
// connection stays open until it is closed or ctx is done.
func SSH(ctx context.Context, c *client.Client, name string, o SSHOptions) (*ssh.Client, error) {
	if o.Progress == nil {
		o.Progress = io.Discard
	}
	v, err := (&choice{Selector: client.Selector{Service: o.Service}}).find(ctx, c, name, o.Progress)
	if err != nil {
		return nil, err
	}
	return v.ssh(ctx, o.Wake)
}

func (v *visit) ssh(ctx context.Context, wake bool) (*ssh.Client, error) {
	ctx, cancel := context.WithCancel(ctx)
	d, err := v.awaitSSHEndpoint(ctx, wake)
	if err != nil {
		cancel()
		return nil, err
	}
	client, err := d.connect(ctx)
	if err != nil {
		cancel()
		return nil, err
	}
	go func() {
		defer cancel() // Canceling also closes the relay connection, if there is one.
		_ = client.Wait()
	}()
	return client, nil
}

// An sshEndpoint runs the agent's SSH server in a container. It uses an exec, so exactly the users who may exec can connect.
type sshEndpoint struct {
	visit *visit
	exec  func(context.Context, url.Values, remotecommand.StreamOptions) error
}

func (m machine) sshEndpoint(context.Context) (sshEndpoint, error) {
	if m.visit.Env.Status.Power == steading.PowerStopped {
		return sshEndpoint{}, m.visit.Missing("running container")
	}
	return sshEndpoint{m.visit, m.exec}, nil
}

func (n *namespace) sshEndpoint(ctx context.Context) (sshEndpoint, error) {
	if err := n.checkLongRunning(); err != nil {
		return sshEndpoint{}, err
	}
	p, err := n.chosenPod(ctx)
	if err != nil {
		return sshEndpoint{}, err
	}
	return n.sshEndpointOf(p)
}

func (n *namespace) sshEndpointOf(p pod) (sshEndpoint, error) {
	container := n.containerOf(p)
	switch {
	case !p.runs(container) || p.DeletionTimestamp != nil:
		return sshEndpoint{}, n.Missing("running container " + cmp.Or(n.Container, n.Service, container))
	case !p.hasAgent(container):
		return sshEndpoint{}, fmt.Errorf("environment %s runs without Steading's agent, which is required for ssh and file transfer: "+
			"set its spec.stopAfterIdle, spec.runtime or spec.repository, which restarts the environment once", n.Env.Name)
	}
	return sshEndpoint{n.visit, func(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
		query.Set("container", container)
		marked := p
		marked.session = n.Client.Session(ctx)
		query["command"] = append(query["command"], marked.author(ctx)...)
		return p.execInBulk(ctx, query, s)
	}}, nil
}

// carry connects an SSH client's streams to the server, until either side disconnects.
func (d sshEndpoint) carry(ctx context.Context, in io.Reader, out io.Writer) error {
	query := url.Values{"command": agent.SSHCommand(), "stdin": {"true"}, "stdout": {"true"}, "stderr": {"true"}}
	said := &headBuffer{}
	err := d.visit.whileAllowed(ctx, recheck, func(ctx context.Context) error {
		return d.exec(ctx, query, remotecommand.StreamOptions{Stdin: in, Stdout: out, Stderr: said})
	})
	exit, exited := errors.AsType[exec.CodeExitError](err)
	switch {
	case !exited:
		return err
	case strings.HasPrefix(said.text, "usage: agent"), strings.Contains(said.text, message.NoSuchCommand):
		return fmt.Errorf("environment %s has the agent of an earlier release, which does not support ssh: "+
			"run kubectl steading stop %s, and then start the environment", d.visit.Env.Name, d.visit.Name())
	default:
		return fmt.Errorf("the agent of environment %s exited with code %d. %s", d.visit.Env.Name, exit.Code, said.text)
	}
}

// A headBuffer is a writer that stores the first 500 bytes of a stream.
type headBuffer struct{ text string }

func (b *headBuffer) Write(p []byte) (int, error) {
	b.text += string(p[:min(len(p), 500-len(b.text))])
	return len(p), nil
}

// connect returns an SSH client, which stays connected until it is closed or ctx is done.
func (d sshEndpoint) connect(ctx context.Context) (*ssh.Client, error) {
	return connectBy(ctx, d.carry)
}

func connectBy(ctx context.Context, carry func(ctx context.Context, in io.Reader, out io.Writer) error) (*ssh.Client, error) {
	ctx, cancel := context.WithCancel(ctx)
	input, toAgent := io.Pipe()
	fromAgent, output := io.Pipe()
	ended := make(chan error, 1)
	go func() {
		err := carry(ctx, input, output)
		ended <- err
		_ = input.CloseWithError(err) // Closing a pipe cannot fail.
		output.CloseWithError(err)
	}()
	client, err := agent.Connect(fromAgent, cancelOnClose{toAgent, cancel})
	if err != nil {
		cancel()
		if cause := <-ended; cause != nil && !errors.Is(cause, context.Canceled) {
			return nil, cause
		}
	}
	return client, err
}

// cancelOnClose cancels an exec when its input is closed. Closing the input is not enough, because the agent may keep running to reap
// leftover processes.
type cancelOnClose struct {
	io.WriteCloser
	cancel context.CancelFunc
}

func (h cancelOnClose) Close() error {
	defer h.cancel()
	return h.WriteCloser.Close()
}
