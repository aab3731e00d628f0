package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
)

// MountsStore is the store of the volume that holds the writable bind mounts of an environment without sync.
var MountsStore = volumeStore(names.MountsVolume)

// A SyncedMount is a data directory, such as ./uploads, that is in the synced directory of a backup, and on [MountsStore] in a copy.
type SyncedMount struct {
	Service, Path string
	// Saved and Current are the mount's subpaths in the backup and in the copy.
	Saved, Current string
}

// SyncedMounts returns the directories that a service could write to in the backup's synced directory, and that start empty in a copy
// without sync. It excludes the mounts that get the repository's files, because the copy must run its own version of those files.
func (c Comparison) SyncedMounts() (all []SyncedMount) {
	synced := steading.SyncedVolume(c.Saved.Volumes)
	if synced == nil {
		return nil
	}
	for _, before := range c.Saved.Containers() {
		for _, now := range c.Current.Containers() {
			for _, m := range now.Mounts {
				was := serverconfig.MountOf(before.Service, m.Path)
				if before.Name == now.Name && startsEmpty(now, m) && was.Path == m.Path && was.Volume == synced.Name && !was.ReadOnly && !was.FollowsImage {
					all = append(all, SyncedMount{Service: now.Name, Path: m.Path, Saved: was.SubPath, Current: m.SubPath})
				}
			}
		}
	}
	return all
}

// startsEmpty reports whether a mount is a directory on [MountsStore] that gets no files from the image or the Secret.
func startsEmpty(c steading.Container, m steading.Mount) bool {
	return m.Volume == names.MountsVolume && m.SubPath != "" && !m.FollowsImage &&
		!slices.ContainsFunc(c.Files, func(f steading.File) bool { return serverconfig.Within(f.Path, names.InitialFiles+m.Path) })
}
