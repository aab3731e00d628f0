package docker

import (
	"context"
	"fmt"
	"net/netip"
	"strconv"
	"time"

	"github.com/containerd/errdefs"
	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/moby/moby/api/types/container"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
)

// Inspect returns a workload's state. If the workload's network or volumes exist without its container, the state is [engine.Incomplete].
func (e *Engine) Inspect(ctx context.Context, ref engine.Ref) (engine.Workload, error) {
	c, err := e.find(ctx, ref)
	if err == nil {
		w := workloadOf(c)
		if w.State == engine.Running && w.Restarts > 0 {
			w.OutOfMemory = e.lastRunRanOutOfMemory(ctx, c)
		}
		return w, nil
	}
	if !absent(err) {
		return engine.Workload{}, err
	}
	return e.remains(ctx, ref, err)
}

// remains returns an Incomplete workload if a workload without a container still has volumes or networks. Otherwise it returns the given
// error.
func (e *Engine) remains(ctx context.Context, ref engine.Ref, absence error) (engine.Workload, error) {
	left := engine.Workload{State: engine.Incomplete, Volumes: map[string]string{}}
	volumes, err := e.volumes(ctx, ref)
	for name := range volumes {
		left.Volumes[name] = ""
	}
	if err != nil || len(volumes) > 0 {
		return left, err
	}
	if networks, err := e.networks(ctx, ref); err != nil || len(networks) > 0 {
		return left, err
	}
	return engine.Workload{}, absence
}

// FindUID returns a workload's UID from the labels of the container with that name.
func (e *Engine) FindUID(ctx context.Context, namespace, name string) (string, error) {
	c, err := e.inspect(ctx, names.Container(namespace, name))
	if err != nil {
		return "", err
	}
	if ref := refOf(c.Config.Labels); ref.Namespace == namespace && ref.Name == name {
		return ref.UID, nil
	}
	return "", fmt.Errorf("workload %s: %w", name, engine.ErrNotFound)
}

// find returns the container that has the workload's name and labels.
func (e *Engine) find(ctx context.Context, ref engine.Ref) (container.InspectResponse, error) {
	c, err := e.inspect(ctx, nameOf(ref))
	if err == nil && refOf(c.Config.Labels) != ref {
		err = fmt.Errorf("container %s exists, but %w: remove or rename it on the node", nameOf(ref), engine.ErrNotOurs)
	}
	return c, err
}

func (e *Engine) inspect(ctx context.Context, id string) (container.InspectResponse, error) {
	got, err := e.api.ContainerInspect(ctx, id, moby.ContainerInspectOptions{})
	c := got.Container
	if err == nil && (c.Config == nil || c.State == nil || c.HostConfig == nil || c.NetworkSettings == nil) {
		err = errors.New("docker's response is incomplete")
	}
	return c, failure(ctx, err, "inspect the container")
}

// absent reports whether err means that the workload has no container.
func absent(err error) bool { return errdefs.IsNotFound(err) || errors.Is(err, engine.ErrNotOurs) }

// states maps Docker's states to the engine's. It omits dead and removing, which therefore map to Incomplete.
var states = map[container.ContainerState]engine.State{
	container.StateCreated:    engine.Stopped,
	container.StateExited:     engine.Stopped,
	container.StateRunning:    engine.Running,
	container.StateRestarting: engine.Restarting,
	container.StatePaused:     engine.Suspended,
}

func workloadOf(c container.InspectResponse) engine.Workload {
	w := engine.Workload{
		ID: c.ID, Revision: c.Config.Labels[names.LabelRevision], State: states[c.State.Status],
		Limits: limitsOf(c.HostConfig.Resources), User: c.Config.User, Ports: map[uint16]netip.AddrPort{}, Networks: map[string]netip.Addr{},
		Restarts: c.RestartCount, ExitCode: c.State.ExitCode, OutOfMemory: c.State.OOMKilled,
		Unhealthy: c.State.Health != nil && c.State.Health.Status != container.Healthy,
	}
	w.Program = c.Path
	w.Volumes, _ = volumesOf(c)
	w.Offline = w.State == engine.Running && offline(c)
	for name, n := range c.NetworkSettings.Networks {
		if n != nil && name != string(c.HostConfig.NetworkMode) {
			w.Networks[name] = n.IPAddress
		}
	}
	w.StartedAt, _ = time.Parse(time.RFC3339Nano, c.State.StartedAt) // Zero if it never ran.
	for port, bindings := range c.HostConfig.PortBindings {
		for _, b := range bindings {
			if number, err := strconv.ParseUint(b.HostPort, 10, 16); err == nil {
				w.Ports[port.Num()] = netip.AddrPortFrom(b.HostIP, uint16(number))
			}
		}
	}
	return w
}
