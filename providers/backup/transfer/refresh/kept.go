package refresh

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
)

// KeptData returns the containers' data directories that a refresh does not replace, because they are on the home or in the synced
// directory. onHome lists the VOLUMEs of the services' images that are on the home.
func KeptData(spec steading.EnvironmentSpec, onHome []runtimev1.ImageVolume, restored []v1alpha1.StoreProgress) (kept []runtimev1.ImageVolume) {
	for _, c := range spec.Containers() {
		if c.Once || c.ServesStore() && getsDump(c, restored) {
			continue
		}
		var dirs []string
		for _, v := range onHome {
			if v.Service == c.Name {
				dirs = append(dirs, v.Path)
			}
		}
		for _, dir := range keptDirs(spec, c, dirs) {
			kept = append(kept, runtimev1.ImageVolume{Service: c.Name, Path: dir})
		}
	}
	return kept
}

// keptDirs returns the data directories of a container that a refresh does not replace. imageVolumes lists its image's VOLUMEs on the home,
// which are replaced.
func keptDirs(spec steading.EnvironmentSpec, c steading.Container, imageVolumes []string) []string {
	data := databases.OfImage(c.Image).Data
	hasReplacedMount := slices.ContainsFunc(c.Mounts, func(m steading.Mount) bool { return isReplaced(spec, m) })
	switch {
	case data == "" && c.ServesStore() && !hasReplacedMount && len(imageVolumes) == 0:
		return syncedDirs(c)
	case data == "":
		return nil
	case !c.ServesStore() && !serverconfig.OfService(c.Service).Server().Runs(): // The container only uses the image's client.
		return nil
	}
	mount := decide.DataMount(c)
	holdsData := func(dir string) bool {
		return serverconfig.Within(dir, data) || serverconfig.Within(data, dir) && len(dir) > len(mount.Path)
	}
	switch {
	case slices.ContainsFunc(imageVolumes, holdsData), mount.Temporary, isReplaced(spec, mount):
		return nil
	case mount.Path != "":
		return []string{mount.Path}
	case c.IsRuntime() && !hasReplacedMount: // The VOLUMEs of the runtime's image are part of the home.
		return []string{data}
	default: // The image has moved its data, or the data is not on any volume.
		return nil
	}
}

// isReplaced reports whether a refresh replaces the data that a container writes to a mount.
func isReplaced(spec steading.EnvironmentSpec, m steading.Mount) bool {
	return m.Volume != "" && !m.ReadOnly && !Keeps(volume(names.PodVolume(m.Volume)), spec)
}

// syncedDirs returns the paths at which a container without a replaced volume can write to a volume.
func syncedDirs(c steading.Container) (dirs []string) {
	for _, m := range c.Mounts {
		if m.Volume != "" && !m.ReadOnly {
			dirs = append(dirs, m.Path)
		}
	}
	return dirs
}
