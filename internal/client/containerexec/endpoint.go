package containerexec

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/session"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// An Endpoint runs the agent's SSH server in a container. It uses an exec, so exactly the users who may exec can connect.
type Endpoint struct {
	// OnMachine is true if the container runs on a machine instead of a cluster.
	OnMachine bool

	target *client.Target
	exec   func(context.Context, url.Values, remotecommand.StreamOptions) error
}

// FindEndpoint returns the endpoint of a target's container. A relayed connection to its cluster stays open until ctx is done.
func FindEndpoint(ctx context.Context, t *client.Target, author session.Author) (Endpoint, error) {
	relay, err := t.Connect(ctx)
	if err != nil {
		return Endpoint{}, err
	}
	if relay != nil {
		return MachineEndpoint(t, relay)
	}
	p, via, err := t.SelectedPod(ctx)
	if err != nil {
		return Endpoint{}, err
	}
	return PodEndpoint(t, Pod{Pod: &p, Via: via}, author)
}

// NamedEndpoint is like [FindEndpoint], for the main container of the pod with the given name.
func NamedEndpoint(ctx context.Context, t *client.Target, pod string) (Endpoint, error) {
	via, err := t.NamespaceClient(ctx)
	if err != nil {
		return Endpoint{}, err
	}
	p, err := client.Get[corev1.Pod](ctx, via, client.Ref{Resource: client.Pods, Namespace: t.Namespace(), Name: pod})
	if err != nil {
		return Endpoint{}, err
	}
	return PodEndpoint(t, Pod{Pod: p, Via: via}, session.Author{})
}

// MachineEndpoint returns the endpoint of an environment on a machine.
func MachineEndpoint(t *client.Target, relay *client.Relay) (Endpoint, error) {
	if t.Env.Status.Power == steading.PowerStopped {
		return Endpoint{}, t.Missing("running container")
	}
	return Endpoint{OnMachine: true, target: t, exec: func(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
		return Checked(ctx, s, func(ctx context.Context, s remotecommand.StreamOptions) error {
			return relay.Stream(ctx, "exec", query, s)
		})
	}}, nil
}

// PodEndpoint returns the endpoint of the target's container in a pod. The author is the default git identity of commands.
func PodEndpoint(t *client.Target, p Pod, author session.Author) (Endpoint, error) {
	container := t.ContainerIn(p.Pod)
	switch {
	case !p.Runs(container) || p.DeletionTimestamp != nil:
		return Endpoint{}, t.Missing("running container " + cmp.Or(t.Container, t.Service, container))
	case !p.HasAgent(container) && !p.receivesFiles():
		return Endpoint{}, fmt.Errorf("environment %s runs without Steading's agent, which is required for ssh and file transfer: "+
			"set its spec.stopAfterIdle, spec.runtime or spec.repository, which restarts the environment once", t.Env.Name)
	}
	return Endpoint{target: t, exec: func(ctx context.Context, query url.Values, s remotecommand.StreamOptions) error {
		query.Set("container", container)
		marked := p
		marked.Session = t.Client.Session(ctx)
		arguments := marked.AgentArguments(author)
		if p.receivesFiles() {
			query["command"][0] = agent.PathInAgentImage
			arguments = marked.SessionArguments()
		}
		query["command"] = append(query["command"], arguments...)
		return p.ExecInBulk(ctx, query, s)
	}}, nil
}

// Carry connects an SSH client's streams to the server, until either side disconnects.
func (d Endpoint) Carry(ctx context.Context, in io.Reader, out io.Writer) error {
	query := url.Values{"command": session.SSHCommand(), "stdin": {"true"}, "stdout": {"true"}, "stderr": {"true"}}
	said := &Head{}
	err := WhileAllowed(ctx, d.target, func(ctx context.Context) error {
		return d.exec(ctx, query, remotecommand.StreamOptions{Stdin: in, Stdout: out, Stderr: said})
	})
	exit, exited := errors.AsType[exec.CodeExitError](err)
	if !exited {
		return err
	}
	return fmt.Errorf("the agent of environment %s exited with code %d. %s", d.target.Env.Name, exit.Code, said.Text)
}

// Connect returns an SSH client, which stays connected until it is closed or ctx is done.
func (d Endpoint) Connect(ctx context.Context) (*ssh.Client, error) {
	return ConnectBy(ctx, d.Carry)
}

// ConnectBy is like [Endpoint.Connect], for any function that connects the streams to the agent's SSH server.
func ConnectBy(ctx context.Context, carry func(ctx context.Context, in io.Reader, out io.Writer) error) (*ssh.Client, error) {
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
	conn, err := session.Connect(fromAgent, CancelOnClose(toAgent, cancel))
	if err != nil {
		cancel()
		if cause := <-ended; cause != nil && !errors.Is(cause, context.Canceled) {
			return nil, cause
		}
	}
	return conn, err
}
