package containercmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/remotecommand"
	"k8s.io/client-go/util/exec"

	"github.com/steading-dev/steading/agent"
	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
	"github.com/steading-dev/steading/internal/client/localport"
	"github.com/steading-dev/steading/internal/podselect"
)

// A Stack is an authenticated connection to an environment's services, for a command that performs several operations on them.
type Stack struct {
	namespace

	mu sync.Mutex
	// dropped is closed by the next call of DropStreams. It is nil until a stream needs it.
	dropped chan struct{}
}

// OpenStack authenticates to the environment's cluster, and returns a Stack for its services. If the connection is relayed, it stays open
// until ctx is done.
func OpenStack(ctx context.Context, c *client.Client, e *steading.Environment, stderr io.Writer) (*Stack, error) {
	v, err := new(choice).visitOf(c, e, stderr)
	if err != nil {
		return nil, err
	}
	p, err := v.place(ctx)
	if err != nil {
		return nil, err
	}
	n, ok := p.(*namespace)
	if !ok {
		return nil, fmt.Errorf("environment %s is on a machine, where services are not supported", e.Name)
	}
	return &Stack{namespace: *n}, nil
}

// IsMissing reports whether err means that a pod or container is not running yet, or no longer running.
func IsMissing(err error) bool { return errors.As(err, new(client.MissingError)) }

// Simulated reports whether err means that the cluster only simulates pods.
func Simulated(err error) bool { return errors.Is(err, client.ErrSimulated) }

func (s *Stack) of(service string) *namespace {
	one := *s.visit
	one.Service = service
	return &namespace{&one}
}

// DropStreams closes the log streams and the forwarded connections. Call it after detecting a network failure. The logs resume where they
// stopped, and the ports accept new connections.
func (s *Stack) DropStreams() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.dropped != nil {
		close(s.dropped)
		s.dropped = nil
	}
}

// untilDropped returns a child context that is also canceled by the next call of DropStreams.
func (s *Stack) untilDropped(ctx context.Context) (context.Context, context.CancelFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.dropped == nil {
		s.dropped = make(chan struct{})
	}
	ctx, cancel := context.WithCancel(ctx)
	go func(dropped <-chan struct{}) {
		defer cancel()
		select {
		case <-dropped:
		case <-ctx.Done():
		}
	}(s.dropped)
	return ctx, cancel
}

// PrefetchSyncPod starts the read that [Stack.Sync] needs if the caller's own credential is sufficient, so that the read overlaps with the
// access review of [OpenStack].
func PrefetchSyncPod(ctx context.Context, c *client.Client, e *steading.Environment) {
	if on := e.Status.Context; on != nil && on.Name == steading.PlatformContext && e.Status.Namespace != "" {
		c.Prefetch(ctx, client.Ref{Resource: client.Pods, Namespace: e.Status.Namespace, Labels: podselect.ServiceSelector(e, names.SyncService)})
	}
}

// Sync connects to the pod that receives files for the synced volume. The connection stays open until it is closed or ctx is done.
func (s *Stack) Sync(ctx context.Context) (io.ReadWriteCloser, error) {
	p, err := s.servicePod(ctx, names.SyncService)
	if err != nil {
		return nil, err
	}
	if !p.runs(names.SyncContainer) || p.DeletionTimestamp != nil {
		return nil, s.Missing("running pod to sync files to")
	}
	p.session = s.Client.Session(ctx)
	command := append([]string{agent.PathInAgentImage, filesync.Command}, p.remote().SessionArguments()...)
	return p.execConn(ctx, names.SyncContainer, command), nil
}

// execConn runs a command, and returns a connection to its input and output. If the command fails, the connection's error contains its
// standard error.
func (p pod) execConn(ctx context.Context, container string, command []string) io.ReadWriteCloser {
	ctx, cancel := context.WithCancel(ctx)
	input, toAgent := io.Pipe()
	fromAgent, output := io.Pipe()
	context.AfterFunc(ctx, func() { output.CloseWithError(ctx.Err()) }) // Unblock readers: on a dead connection the exec may hang.
	go func() {
		said := &containerexec.Head{}
		query := url.Values{"container": {container}, "command": command, "stdin": {"true"}, "stdout": {"true"}, "stderr": {"true"}}
		err := p.remote().ExecInBulk(ctx, query, remotecommand.StreamOptions{Stdin: input, Stdout: output, Stderr: said})
		// Replace the CodeExitError, or the plugin would exit with the agent's exit code and print no message.
		if errors.As(err, new(exec.CodeExitError)) {
			err = errors.New(cmp.Or(strings.TrimSpace(said.Text), err.Error()))
		}
		err = cmp.Or(err, errors.New("the connection was closed"))
		_ = input.CloseWithError(err) // Closing a pipe cannot fail.
		output.CloseWithError(err)
	}()
	return struct {
		io.Reader
		io.WriteCloser
	}{fromAgent, containerexec.CancelOnClose(toAgent, cancel)}
}

// Exec runs a command in a service, without input.
func (s *Stack) Exec(ctx context.Context, service string, command []string, out io.Writer) error {
	query := url.Values{"command": command, "stdout": {"true"}, "stderr": {"true"}}
	return s.of(service).exec(ctx, query, remotecommand.StreamOptions{Stdout: out, Stderr: out})
}

// Forward forwards a port on 127.0.0.1 to a service's port until ctx is done. It picks a free port if local is zero or in use.
func (s *Stack) Forward(ctx context.Context, service string, port, local uint16) (net.Addr, error) {
	carry, err := s.lastingPort(ctx, service, strconv.Itoa(int(port)))
	if err != nil && !IsMissing(err) {
		return nil, err
	}
	l, err := localport.Listen(ctx, local)
	if err != nil {
		l, err = localport.Listen(ctx, 0)
		if err != nil {
			return nil, err
		}
	}
	go func() {
		if err := localport.Forward(ctx, l, carry, s.Progress); err != nil {
			s.Sayf("Port %d of %s is no longer forwarded: %v", port, service, err)
		}
	}()
	return l.Addr(), nil
}

// lastingPort is like [namespace.port], but creates a new carrier after each call of DropStreams. The old carrier may share one tunnel
// among all its connections, and that tunnel is then closed.
func (s *Stack) lastingPort(ctx context.Context, service, port string) (localport.Carrier, error) {
	var mu sync.Mutex
	valid, release := s.untilDropped(ctx)
	carry, err := s.port(valid, service, port)
	current := func() localport.Carrier {
		mu.Lock()
		defer mu.Unlock()
		if valid.Err() != nil {
			release()
			valid, release = s.untilDropped(ctx)    //nolint:fatcontext // The new context replaces the old one instead of wrapping it.
			carry, _ = s.port(valid, service, port) // Ignore the error: the carrier returns it for each connection.
		}
		return carry
	}
	return func(ctx context.Context, conn io.ReadWriter) error {
		ctx, done := s.untilDropped(ctx)
		defer done()
		return unlessDone(ctx, current()(ctx, conn))
	}, err
}

// A container holds the status of the container that runs a service's command, with the service's name and pod.
type container struct {
	corev1.ContainerStatus
	service string
	pod     pod
}

// runsCommand reports whether the container runs, and is not merely idle after its command.
func (c container) runsCommand() bool { return c.State.Running != nil && !c.pod.isIdle(c.Name) }

func (s *Stack) containers(ctx context.Context) (all []container, _ error) {
	c, err := s.Login(ctx)
	if err != nil {
		return nil, err
	}
	pods, err := client.List[corev1.Pod](ctx, c, client.Ref{Resource: client.Pods, Namespace: s.Namespace(), Labels: names.LabelService + ",!" + names.LabelComponent})
	for _, p := range pods {
		if state := podstate.Judge(&p).State; state == podstate.Terminating || state == podstate.Ended { // An evicted pod is not removed.
			continue
		}
		for _, status := range slices.Concat(p.Status.InitContainerStatuses, p.Status.ContainerStatuses) {
			if status.Name == names.ServiceContainer {
				all = append(all, container{status, p.Labels[names.LabelService], pod{Pod: p, via: c}})
			}
		}
	}
	return all, err
}

// Crashed returns the services whose command has failed and is not currently running. It reads the pods, because the claim's status reports
// a crash only later.
func (s *Stack) Crashed(ctx context.Context) (services []string, _ error) {
	all, err := s.containers(ctx)
	for _, c := range all {
		if ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated); !c.runsCommand() && ended != nil && ended.ExitCode != 0 {
			services = append(services, c.service)
		}
	}
	return services, err
}
