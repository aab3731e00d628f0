package docker

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/mount"
	"github.com/moby/moby/api/types/volume"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/engine"
)

// mustExist is a volume option that makes a mount fail unless the volume already exists. Docker's volume driver does not support the
// option, so Docker fails to create a volume with it, but ignores it for an existing volume. Checking for the volume beforehand would be
// racy, because a prune may run at any moment.
const mustExist = "steading-must-exist"

// volumeMounts returns the mounts for a workload's volumes, plus a named volume for each VOLUME of its image. Otherwise Docker would mount
// an anonymous volume there, which is lost with the container.
func (e *Engine) volumeMounts(ctx context.Context, ref engine.Ref, spec engine.Spec) ([]mount.Mount, error) {
	if len(spec.Volumes) == 0 {
		return nil, nil
	}
	image, err := e.api.ImageInspect(ctx, spec.Image)
	if err != nil {
		return nil, failure(ctx, err, "inspect image "+spec.Image)
	}
	if image.Config != nil {
		spec.Volumes = spec.WithImageVolumes(slices.Collect(maps.Keys(image.Config.Volumes)))
	}
	have, err := e.volumes(ctx, ref)
	var all []mount.Mount
	for name, at := range spec.Volumes {
		m := volumeMount(ref, name, at)
		if v, ok := have[name]; ok {
			m.Source = v.Name
		}
		if slices.Contains(spec.Existing, name) {
			m.VolumeOptions.DriverConfig = &mount.Driver{Name: "local", Options: map[string]string{mustExist: ""}}
		}
		all = append(all, m)
	}
	return all, err
}

func volumeMount(ref engine.Ref, name, at string) mount.Mount {
	return mount.Mount{
		Type: mount.TypeVolume, Source: names.ContainerVolume(ref.UID, name), Target: at,
		VolumeOptions: &mount.VolumeOptions{Labels: labelsOf(ref)},
	}
}

// listVolumes lists a workload's volumes by name instead of by label, so that it also finds a volume that the machine's owner has restored.
func (e *Engine) listVolumes(ctx context.Context, ref engine.Ref) ([]volume.Volume, error) {
	prefix := names.ContainerVolume(ref.UID, "")
	got, err := e.api.VolumeList(ctx, moby.VolumeListOptions{Filters: moby.Filters{}.Add("name", prefix)})
	foreign := func(v volume.Volume) bool { return !strings.HasPrefix(v.Name, prefix) }
	return slices.DeleteFunc(got.Items, foreign), failure(ctx, err, "list volumes")
}

// volumes returns the docker volumes that hold a workload's data, keyed by the volume names in the workload's spec.
func (e *Engine) volumes(ctx context.Context, ref engine.Ref) (map[string]volume.Volume, error) {
	listed, err := e.listVolumes(ctx, ref)
	all := map[string]volume.Volume{}
	for _, v := range listed {
		name := strings.TrimPrefix(v.Name, names.ContainerVolume(ref.UID, ""))
		if anonymous := v.Labels[names.LabelStandsFor]; anonymous != "" {
			got, err := e.api.VolumeInspect(ctx, anonymous, moby.VolumeInspectOptions{})
			if ignoreNotFound(err) != nil {
				return nil, failure(ctx, err, "inspect a volume")
			} else if err != nil {
				continue
			}
			v = got.Volume
		}
		all[name] = v
	}
	return all, err
}

// volumesOf returns two maps that are keyed by volume name: the mount paths of a container's volumes, and Docker's names of the anonymous
// volumes among them. A container has anonymous volumes if it was created before the engine persisted every VOLUME, or if it replaces such
// a container.
func volumesOf(c container.InspectResponse) (paths, anonymous map[string]string) {
	paths, anonymous = map[string]string{}, map[string]string{}
	for _, m := range c.Mounts {
		name, named := strings.CutPrefix(m.Name, names.ContainerVolume(refOf(c.Config.Labels).UID, ""))
		if m.Type != mount.TypeVolume {
			continue
		}
		if !named {
			name = engine.ImageVolume(m.Destination)
			anonymous[name] = m.Name
		}
		paths[name] = path.Clean(m.Destination)
	}
	if len(paths) == len(anonymous) { // A workload without named volumes persists nothing.
		return nil, nil
	}
	return paths, anonymous
}

// keepAnonymous records a container's anonymous volumes, so that the next container can mount them, and reports whether there are any.
// Docker can neither rename nor relabel a volume. Each anonymous volume therefore gets an empty placeholder volume with a label that names
// it.
func (e *Engine) keepAnonymous(ctx context.Context, ref engine.Ref, c container.InspectResponse) (bool, error) {
	_, anonymous := volumesOf(c)
	for name, source := range anonymous {
		labels := labelsOf(ref)
		labels[names.LabelStandsFor] = source
		if _, err := e.api.VolumeCreate(ctx, moby.VolumeCreateOptions{Name: names.ContainerVolume(ref.UID, name), Labels: labels}); err != nil {
			return false, failure(ctx, err, "keep the container's volume")
		}
	}
	return len(anonymous) > 0, nil
}

// removeVolumes removes a workload's volumes. With onlyStale, it removes only the placeholders of anonymous volumes that no longer exist.
func (e *Engine) removeVolumes(ctx context.Context, ref engine.Ref, onlyStale bool) error {
	listed, err := e.listVolumes(ctx, ref)
	for _, v := range listed {
		anonymous := v.Labels[names.LabelStandsFor]
		var err error
		switch {
		case onlyStale && anonymous == "":
			continue
		case onlyStale:
			if _, err = e.api.VolumeInspect(ctx, anonymous, moby.VolumeInspectOptions{}); err == nil {
				continue
			}
		case anonymous != "":
			_, err = e.api.VolumeRemove(ctx, anonymous, moby.VolumeRemoveOptions{})
		}
		if err = ignoreNotFound(err); err == nil {
			_, err = e.api.VolumeRemove(ctx, v.Name, moby.VolumeRemoveOptions{})
		}
		if ignoreNotFound(err) != nil {
			return failure(ctx, err, "remove the container's volume")
		}
	}
	return err
}
