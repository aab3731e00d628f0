package loadbundle

import (
	"path"
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
)

// A synced seed has the data of its writable bind mounts in the synced directory, and a copy without sync has it on [decide.MountsStore].
// Such a copy loads only the data directories, so that it gets neither the seed's source code nor its configuration files.

// AddSyncedMounts adds the bundle's synced directory to the artifacts of a copy, under the name of the volume that gets its data.
func (s *Source) AddSyncedMounts(now steading.EnvironmentSpec) {
	if from, folders := syncedFolders(s.Manifest, now); len(folders) > 0 {
		a := artifactOf(s.Manifest, from)
		a.Name = decide.MountsStore.Name
		a.DiskBytes, a.Inodes = 0, 0 // These figures include the files that are not loaded.
		s.Wanted = append(slices.Clone(s.Wanted), a)
	}
}

// syncedFolders returns the store of a bundle's synced directory, and the directories that a copy loads from it. A parent precedes its
// subdirectories.
func syncedFolders(m bundle.Manifest, now steading.EnvironmentSpec) (from runtimev1.StoreReference, folders []string) {
	saved, err := SpecOf(m)
	synced := steading.SyncedVolume(saved.Volumes)
	if err != nil || synced == nil {
		return from, nil
	}
	from = decide.MountsStore
	from.Name = names.PodVolume(synced.Name)
	if !hasStore(m.Artifacts, from) || hasStore(m.Artifacts, decide.MountsStore) {
		return from, nil
	}
	for _, mount := range (decide.Comparison{Saved: saved, Current: now}).SyncedMounts() {
		if mount.Saved == mount.Current {
			folders = append(folders, folderOf(mount))
		}
	}
	slices.Sort(folders)
	return from, slices.Compact(folders)
}

// folderOf returns the directory of a mount, relative to the root of its volume.
func folderOf(mount decide.SyncedMount) string { return path.Join(filesync.DataOf("."), mount.Current) }

// noteSyncedMounts records the data directories in the bundle's synced directory that a copy does not get.
func (l Loader) noteSyncedMounts(m bundle.Manifest, saved steading.EnvironmentSpec) {
	_, folders := syncedFolders(m, l.Claim.Spec)
	for _, mount := range (decide.Comparison{Saved: saved, Current: l.Claim.Spec}).SyncedMounts() {
		loaded := mount.Saved == mount.Current && slices.Contains(folders, folderOf(mount))
		if !loaded && l.Scope.Service == "" && l.includesService(mount.Service) {
			l.omit(runtimev1.Omission{
				Name: datagaps.DataOf(mount.Service, mount.Path), Reason: datagaps.NotInBackup, Receiver: mount.Service,
				Message: "it is in the synced directory of " + m.Environment + ". Move the data to a named volume, or to a seed that is deployed with --no-sync",
			})
		}
	}
}
