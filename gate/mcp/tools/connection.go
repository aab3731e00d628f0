package tools

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"sync"

	"golang.org/x/crypto/ssh"
	"golang.org/x/sync/singleflight"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/agent/background"
	"github.com/steading-dev/steading/agent/session"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/containerexec"
)

// A containerInput is the tool input that selects a container. Every tool that works in a container takes one.
type containerInput struct {
	target
	Service string `json:"service,omitempty" jsonschema:"One of the environment's services, as listed by list_environments. Default: the main container, or the only service."`
}

// A container identifies the runtime or a service of an environment. It is the resolved form of a [containerInput].
type container struct {
	environment types.UID
	// service is empty for the runtime.
	service string
	// pod is set instead of service for a pod that only gives access to the files of another container.
	pod string
}

// containerOf finds the container of a service, by its name or an alias.
func containerOf(e *steading.Environment, service string) (container, error) {
	s, err := client.ServiceOf(e, service)
	if err == nil && s.Once {
		err = fmt.Errorf("service %s runs once and exits, so you cannot connect to it: call read_logs for its output", s.Name)
	}
	return container{environment: e.UID, service: s.Name}, err
}

// A connection is an SSH connection to a container of an environment. An idle connection does not count as use of the environment.
type connection struct {
	*ssh.Client
	container
	// project is the directory that relative paths are resolved against.
	project string
	end     context.CancelFunc
	// local holds the commands that run on this connection, and get SIGHUP when it closes. It is used only if bound is true.
	local *background.Table
	// bound is true on a machine, where a revocation only closes connections, and so would not terminate a command that outlives its
	// connection.
	bound bool
	// refusals are the refusals that results on this connection have contained.
	refusals refusalLog
}

func (c *connection) resolve(name string) string {
	if path.IsAbs(name) {
		return name
	}
	return path.Join(c.project, name)
}

// connections caches connections between tool calls, so that a call does not need its own login and exec.
type connections struct {
	mu   sync.Mutex
	open map[container]*connection
	// opening lets parallel calls share a new connection, because each connection is a process that uses the container's memory.
	opening singleflight.Group
}

func (all *connections) get(to container) *connection {
	all.mu.Lock()
	defer all.mu.Unlock()
	return all.open[to]
}

// getOrOpen returns the cached connection to a container, or opens and caches one.
func (all *connections) getOrOpen(ctx context.Context, to container, open func(context.Context) (*connection, error)) (*connection, error) {
	opened := all.opening.DoChan(fmt.Sprintf("%q", to), func() (any, error) {
		if c := all.get(to); c != nil {
			return c, nil
		}
		c, err := open(context.WithoutCancel(ctx)) // Other calls may be waiting too.
		if err == nil {
			all.keep(to, c)
		}
		return c, err
	})
	select {
	case r := <-opened:
		c, _ := r.Val.(*connection)
		return c, r.Err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// keep caches a connection until it closes.
func (all *connections) keep(to container, c *connection) {
	all.mu.Lock()
	defer all.mu.Unlock()
	if all.open == nil {
		all.open = map[container]*connection{}
	}
	all.open[to] = c
	go func() {
		_ = c.Wait() // Ignore the error: the commands on this connection report it.
		c.end()
		all.mu.Lock()
		defer all.mu.Unlock()
		delete(all.open, to)
	}()
}

func (all *connections) list() []*connection {
	all.mu.Lock()
	defer all.mu.Unlock()
	return slices.Collect(maps.Values(all.open))
}

// enter finds an environment and connects to one of its containers.
func (s *Server) enter(ctx context.Context, at containerInput) (*steading.Environment, *connection, error) {
	e, err := s.find(ctx, at.Environment)
	if err != nil {
		return nil, nil, err
	}
	to, err := containerOf(e, at.Service)
	if err != nil {
		return nil, nil, err
	}
	e, err = s.ensureRunning(ctx, e)
	if err != nil {
		return nil, nil, err
	}
	c, err := retryAfterChange(ctx, s, e, func(e *steading.Environment) (*connection, error) { return s.connectionTo(ctx, e, to) })
	return e, c, err
}

// connectionTo returns the cached connection to a container, or opens one. It does not start the environment.
func (s *Server) connectionTo(ctx context.Context, e *steading.Environment, to container) (*connection, error) {
	c, err := s.connections.getOrOpen(ctx, to, func(ctx context.Context) (*connection, error) { return s.connect(ctx, e, to) })
	if err != nil {
		return nil, explainMissing(e, to.service, fmt.Errorf("cannot connect to environment %s, which is %s: %w", client.NameOf(e), state(e), err))
	}
	return c, nil
}

// connect opens a connection that outlives the tool call, but not the server.
func (s *Server) connect(ctx context.Context, e *steading.Environment, to container) (_ *connection, err error) {
	lasting, end := context.WithCancel(context.WithoutCancel(ctx))
	go func() {
		select {
		case <-s.closed:
			end()
		case <-lasting.Done():
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	defer func() {
		if err == nil {
			return
		}
		end()
		if errors.Is(ctx.Err(), context.DeadlineExceeded) { // The requests report only that they were canceled.
			err = fmt.Errorf("the platform did not respond within %s. Call again", callTimeout)
		}
	}()
	defer context.AfterFunc(ctx, end)()
	endpoint, err := s.endpointOf(lasting, e, to)
	if err != nil {
		return nil, err
	}
	if isHeld(e, to) && !endpoint.OnMachine { // The hold would otherwise expire after a minute.
		endpoint = endpoint.AsOneOff()
	}
	conn, err := endpoint.Connect(lasting)
	if err != nil {
		return nil, err
	}
	// Check the UID. The connection was opened by name, and the environment may have been replaced by another of the same name in the
	// meantime.
	now, err := s.find(ctx, client.NameOf(e))
	if err != nil {
		return nil, err
	}
	if now.UID != e.UID {
		return nil, fmt.Errorf("environment %s was deleted and created again", client.NameOf(e))
	}
	project, err := session.Project(conn)
	c := &connection{Client: conn, container: to, project: project, end: end, local: session.BoundTable(lasting, conn)}
	c.bound = endpoint.OnMachine
	return c, err
}

func (s *Server) endpointOf(ctx context.Context, e *steading.Environment, to container) (containerexec.Endpoint, error) {
	target, err := s.caller.Target(e, client.Selector{Service: to.service}, io.Discard)
	switch {
	case err != nil:
		return containerexec.Endpoint{}, err
	case to.pod != "":
		return containerexec.NamedEndpoint(ctx, target, to.pod)
	default:
		return containerexec.FindEndpoint(ctx, target, s.Author)
	}
}
