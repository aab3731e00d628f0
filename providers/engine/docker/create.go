package docker

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/network"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

// Create creates a network and a container in it.
func (e *Engine) Create(ctx context.Context, ref engine.Ref, spec engine.Spec, limits engine.Limits) (string, error) {
	if err := checkSpec(spec); err != nil {
		return "", err
	}
	volumes, err := e.volumeMounts(ctx, ref, spec)
	if err != nil {
		return "", err
	}
	host := hostConfigOf(ref, spec)
	host.Resources, host.LogConfig, host.Mounts = resourcesOf(limits), e.logConfig(ref, spec.Log), append(host.Mounts, volumes...)
	if !spec.HostNetwork {
		if err := e.createNetwork(ctx, ref); err != nil {
			return "", err
		}
	}
	if host.Ulimits, err = e.ulimits(ctx); err != nil {
		return "", err
	}
	got, err := e.api.ContainerCreate(ctx, moby.ContainerCreateOptions{Name: nameOf(ref), Config: configOf(ref, spec), HostConfig: host})
	if err != nil && strings.Contains(err.Error(), mustExist) {
		return "", fmt.Errorf("cannot create the container with one of its volumes: %w", engine.ErrNotFound)
	}
	return got.ID, failure(ctx, err, "create the container")
}

// Check validates a spec by creating and removing a container without a network, because docker has no dry run.
func (e *Engine) Check(ctx context.Context, scratch engine.Ref, spec engine.Spec, limits engine.Limits, _ []engine.File) error {
	if err := cmp.Or(checkSpec(spec), e.Remove(ctx, scratch, engine.RemoveOptions{})); err != nil {
		return err
	}
	host := hostConfigOf(scratch, spec)
	host.Resources, host.LogConfig, host.NetworkMode = resourcesOf(limits), e.logConfig(scratch, spec.Log), network.NetworkNone
	for name, at := range spec.Volumes {
		m := volumeMount(scratch, name, at)
		m.VolumeOptions.NoCopy = true
		host.Mounts = append(host.Mounts, m)
	}
	_, err := e.api.ContainerCreate(ctx, moby.ContainerCreateOptions{Name: nameOf(scratch), Config: configOf(scratch, spec), HostConfig: host})
	return cmp.Or(failure(ctx, err, "create the container"), e.Remove(ctx, scratch, engine.RemoveOptions{}))
}

func checkSpec(spec engine.Spec) error {
	if spec.Raw {
		return fmt.Errorf("%w: only a process node can run raw workloads, which use the host's filesystem", engine.ErrNotImplemented)
	}
	_, err := imagename.Parse(spec.Image)
	return err
}

func configOf(ref engine.Ref, spec engine.Spec) *container.Config {
	c := &container.Config{
		Image: spec.Image, Cmd: spec.Args, Env: environ(spec.Env), User: spec.User, WorkingDir: spec.WorkingDir,
		OpenStdin: spec.Stdin, StdinOnce: spec.Stdin && !spec.TTY, Tty: spec.TTY, Labels: labelsOf(ref), ExposedPorts: network.PortSet{},
		Healthcheck: &container.HealthConfig{Test: []string{"NONE"}}, // Ignore the image's health check, as Kubernetes does.
	}
	c.Labels[names.LabelRevision] = spec.Revision
	if len(spec.Command) > 0 { // An empty list would clear the image's entrypoint.
		c.Entrypoint = spec.Command
	}
	if h := spec.Health; h != nil {
		c.Healthcheck = &container.HealthConfig{Test: append([]string{"CMD"}, h.Command...), Interval: h.Interval, Timeout: h.Timeout}
	}
	for number := range spec.Publish {
		c.ExposedPorts[tcp(number)] = struct{}{}
	}
	return c
}

func hostConfigOf(ref engine.Ref, spec engine.Spec) *container.HostConfig {
	h := &container.HostConfig{
		NetworkMode: network.NetworkHost, PortBindings: network.PortMap{}, Privileged: spec.Privileged,
		CapDrop: append([]string{"NET_RAW"}, spec.CapDrop...), CapAdd: spec.CapAdd, ShmSize: spec.ShmSize,
	}
	if !spec.HostNetwork {
		h.NetworkMode, h.DNS = container.NetworkMode(names.ContainerNetwork(ref.UID)), spec.DNS
	}
	switch {
	case spec.Once:
	case spec.UntilSuccess:
		h.RestartPolicy.Name = container.RestartPolicyOnFailure
	default:
		h.RestartPolicy.Name = container.RestartPolicyUnlessStopped
	}
	if !spec.Setuid {
		h.SecurityOpt = []string{"no-new-privileges"}
	}
	for number, at := range spec.Publish {
		h.PortBindings[tcp(number)] = []network.PortBinding{{HostIP: at.Addr(), HostPort: strconv.Itoa(int(at.Port()))}}
	}
	for _, b := range spec.Binds {
		h.Mounts = append(h.Mounts, mount.Mount{Type: mount.TypeBind, Source: b.Source, Target: b.Target, ReadOnly: b.ReadOnly})
	}
	return h
}

// logConfig returns a container's log configuration. Drivers that send to a log server are non-blocking, so that an unreachable server does
// not block containers. Drivers that write files stay blocking, so that they lose no lines.
func (e *Engine) logConfig(ref engine.Ref, own *engine.Log) container.LogConfig {
	defaultDriver := cmp.Or(e.options.LogDriver, "local")
	own = cmp.Or(own, &engine.Log{Driver: defaultDriver})
	c := container.LogConfig{Type: own.Driver, Config: map[string]string{}}
	if !slices.Contains([]string{"local", "json-file", "none"}, c.Type) {
		c.Config = map[string]string{"mode": "non-blocking", "max-buffer-size": "4m", "tag": nameOf(ref)}
	}
	if own.Driver == defaultDriver { // Docker rejects the options of another driver.
		maps.Copy(c.Config, e.options.LogOptions)
	}
	maps.Copy(c.Config, own.Options)
	return c
}

func tcp(number uint16) network.Port {
	port, _ := network.PortFrom(number, network.TCP) // PortFrom fails only if the protocol is empty.
	return port
}

func environ(env map[string]string) (list []string) {
	for _, name := range slices.Sorted(maps.Keys(env)) {
		list = append(list, name+"="+env[name])
	}
	return list
}
