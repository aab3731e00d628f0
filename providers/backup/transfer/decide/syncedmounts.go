package decide

import (
	"path"
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
)

// MountsStore is the store of the volume that holds the writable bind mounts of an environment without sync.
var MountsStore = volumeStore(names.MountsVolume)

// A SyncedMount is a writable bind mount, such as ./uploads, that is in the synced directory of a backup, and on [MountsStore] in a copy.
type SyncedMount struct {
	filesync.SeedMount
	// Service and Path identify the mount in the copy.
	Service, Path string
}

// HoldsData reports whether the specs show that a mount is for data. Any other mount may hold only source code or configuration files.
func (m SyncedMount) HoldsData() bool {
	return m.Empty && !filesync.IsBuiltFolder(path.Base(m.To)) || filesync.IsDataFolder(path.Base(m.To))
}

// SyncedMounts returns the mounts of a copy that correspond to a path that a service could write to in the backup's synced directory.
func (c Comparison) SyncedMounts() (all []SyncedMount) {
	synced := steading.SyncedVolume(c.Saved.Volumes)
	if synced == nil {
		return nil
	}
	for _, before := range c.Saved.Containers() {
		for _, was := range before.Mounts {
			if was.Volume != synced.Name || was.ReadOnly || !filesync.Within(was.SubPath, filesync.ProjectFolder) {
				continue
			}
			// The subpaths differ if the compose file is not at the top of the repository. They identify a mount whose service was renamed.
			found := c.unsyncedMounts(was, func(service string, m steading.Mount) bool { return service == before.Name && m.Path == was.Path })
			if len(found) == 0 {
				found = c.unsyncedMounts(was, func(_ string, m steading.Mount) bool { return m.SubPath == was.SubPath })
			}
			all = append(all, found...)
		}
	}
	return all
}

// unsyncedMounts pairs a mount of the backup with the matching mounts that the copy has on [MountsStore].
func (c Comparison) unsyncedMounts(was steading.Mount, matches func(service string, m steading.Mount) bool) (all []SyncedMount) {
	for _, now := range c.Current.Containers() {
		for _, m := range now.Mounts {
			if m.Volume == names.MountsVolume && m.SubPath != "" && matches(now.Name, m) {
				paths := filesync.SeedMount{From: path.Clean(was.SubPath), To: path.Clean(m.SubPath), Empty: startsEmpty(now, m)}
				all = append(all, SyncedMount{SeedMount: paths, Service: now.Name, Path: m.Path})
			}
		}
	}
	return all
}

// startsEmpty reports whether a mount on [MountsStore] gets no files from the image or the Secret.
func startsEmpty(c steading.Container, m steading.Mount) bool {
	return !m.FollowsImage && !slices.ContainsFunc(c.Files, func(f steading.File) bool { return serverconfig.Within(f.Path, names.InitialFiles+m.Path) })
}
