package workload

import (
	"cmp"
	"context"
	"maps"
	"net/netip"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/pull"
)

func (e *external) create(ctx context.Context, w *v1alpha1.Workload) error {
	if meta.WasDeleted(&e.node) {
		return errors.Errorf("EngineNode %s is being deleted and does not accept new containers: use another node", e.node.Name)
	}
	at, err := netip.ParseAddr(e.node.Spec.ForProvider.Address)
	if err != nil {
		return errors.Wrapf(err, "cannot use the address of EngineNode %s", e.node.Name)
	}
	spec := specOf(w.Spec.ForProvider, e.want)
	spec.Image, spec.Existing = pull.ImageOf(w), slices.Sorted(maps.Keys(e.have.Volumes))
	if err := e.addInit(ctx, w, &spec); err != nil {
		return err
	}
	if err := e.addSetup(ctx, w, &spec); err != nil {
		return err
	}
	if spec.Publish, err = e.allot(ctx, w, at); err != nil {
		return err
	}
	if len(spec.DNS) == 0 && e.config.Docker.LocalDNS && e.node.Status.AtProvider.Type == "docker" && !at.IsLoopback() {
		spec.DNS = []netip.Addr{at}
	}
	if err := e.checkReplacement(ctx, w, spec); err != nil {
		return errors.Wrap(err, "cannot apply the change, so the container is left unchanged")
	}
	if err := e.remove(ctx, w, engine.RemoveOptions{KeepVolumes: true}); err != nil {
		return err
	}
	if e.have.ID != "" && e.node.Spec.ForProvider.Context != nil {
		e.engines.ContainerReplaced(e.node.Name)
	}
	_, err = e.engine.Create(ctx, refOf(w), spec, e.want.limits)
	return err
}

// checkReplacement checks that the node would accept the new container, while the old one still exists.
func (e *external) checkReplacement(ctx context.Context, w *v1alpha1.Workload, spec engine.Spec) error {
	checker, ok := e.engine.(engine.Checker)
	if !ok || e.have.ID == "" {
		return nil
	}
	var files []engine.File
	for _, f := range w.Spec.ForProvider.Files {
		files = append(files, engine.File{Path: f.Path, Mode: modeOf(f), Size: int64(len(e.want.sources.files[f.Path]))})
		if f.FromImage != nil {
			if err := checker.Check(ctx, scratchRefOf(w), scratchSpec(f.FromImage.Image), e.want.limits, nil); err != nil {
				return errors.Wrapf(err, "cannot copy from image %s", f.FromImage.Image)
			}
		}
	}
	return checker.Check(ctx, scratchRefOf(w), spec, e.want.limits, files)
}

func specOf(p v1alpha1.WorkloadParameters, want wanted) engine.Spec {
	host, capabilities := ptr.Deref(p.Host, v1alpha1.HostAccess{}), ptr.Deref(p.Capabilities, v1alpha1.Capabilities{})
	spec := engine.Spec{
		Revision: want.revision(), Group: p.Group, Command: p.Command, Args: p.Args, Env: want.sources.env,
		WorkingDir: p.WorkingDir, User: p.User, Stdin: p.TTY, TTY: p.TTY, Volumes: map[string]string{},
		Once: p.RunOnce || p.RestartPolicy == v1alpha1.RestartNever, UntilSuccess: p.RestartPolicy == v1alpha1.RestartOnFailure,
		CapDrop: capabilities.Drop, CapAdd: capabilities.Add, Setuid: p.AllowPrivilegeEscalation,
		Privileged: host.Privileged, HostNetwork: host.Network, Raw: host.Raw,
	}
	if p.ShmSize != nil {
		spec.ShmSize = p.ShmSize.Value()
	}
	if p.Log != nil {
		spec.Log = &engine.Log{Driver: p.Log.Driver, Options: p.Log.Options}
	}
	for _, server := range p.DNS {
		address, _ := netip.ParseAddr(server) // The CRD accepts only IP addresses.
		spec.DNS = append(spec.DNS, address)
	}
	for _, v := range p.Volumes {
		spec.Volumes[v.Name] = v.Path
	}
	for _, m := range host.Mounts {
		spec.Binds = append(spec.Binds, engine.Bind{Source: m.HostPath, Target: m.Path, ReadOnly: m.ReadOnly})
	}
	if h := p.HealthCheck; h != nil {
		spec.Health = &engine.HealthCheck{Command: h.Command, Interval: seconds(cmp.Or(h.PeriodSeconds, 5)), Timeout: seconds(cmp.Or(h.TimeoutSeconds, 10))}
	}
	return spec
}

func seconds(n int32) time.Duration { return time.Duration(n) * time.Second }

// start starts a container. If the container has never run, start first writes its files. Doing that here instead of in create ensures that
// an interrupted copy is repeated.
func (e *external) start(ctx context.Context, w *v1alpha1.Workload) error {
	fresh := e.have.StartedAt.IsZero()
	if fresh {
		if err := e.populate(ctx, w); err != nil {
			return err
		}
		if err := e.copyInit(ctx); err != nil {
			return err
		}
	}
	if on, ok := e.engine.(engine.Restarter); ok && !fresh && alwaysRestarts(w.Spec.ForProvider) { // The last stop may have turned restarts off.
		if err := on.SetRestart(ctx, e.have.ID, true); err != nil {
			return err
		}
	}
	err := e.engine.Start(ctx, e.have.ID)
	if fresh && errors.Is(err, engine.ErrPortInUse) { // Remove the container, so that its replacement gets other ports.
		w.Status.AtProvider.ID, w.Status.AtProvider.Ports = "", nil
		return errors.Join(err, e.remove(ctx, w, engine.RemoveOptions{KeepVolumes: true}))
	}
	return err
}

func (e *external) remove(ctx context.Context, w *v1alpha1.Workload, o engine.RemoveOptions) error {
	if e.have.ID != "" { // Remove a temporary container left by an interrupted copy or check.
		if err := e.engine.Remove(ctx, scratchRefOf(w), engine.RemoveOptions{}); err != nil {
			return err
		}
	}
	if err := e.stop(ctx, w); err != nil {
		return err
	}
	return e.engine.Remove(ctx, refOf(w), o)
}

// rewire joins or leaves one network.
func (e *external) rewire(ctx context.Context) error {
	for name := range e.have.Networks {
		if !slices.Contains(e.want.networks, name) {
			return e.engine.Disconnect(ctx, e.have.ID, name)
		}
	}
	for _, name := range e.want.networks {
		if _, ok := e.have.Networks[name]; !ok {
			return e.engine.Connect(ctx, e.have.ID, name, netip.Addr{})
		}
	}
	return nil
}
