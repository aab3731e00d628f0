package loadbundle

import (
	"slices"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
)

// A synced seed has the data of its writable bind mounts in the synced directory, and a copy without sync has it on [decide.MountsStore].
// The mover separates that data from the seed's source code: see [filesync.Seeding].

// AddSyncedMounts adds the bundle's synced directory to the artifacts of a copy, under the name of the volume that gets its data. It
// replaces a volume of that name that the seed has retained from a deployment without sync.
func (s *Source) AddSyncedMounts(now steading.EnvironmentSpec) {
	if from, mounts := seedMounts(s.Manifest, now); len(mounts) > 0 {
		a := artifactOf(s.Manifest, from)
		a.Name = decide.MountsStore.Name
		a.DiskBytes, a.Inodes = 0, 0 // These figures include the files that are not loaded.
		others := slices.DeleteFunc(slices.Clone(s.Wanted), func(a bundle.Artifact) bool { return catalog.StoreOf(a) == decide.MountsStore })
		s.Wanted = slices.Concat(others, []bundle.Artifact{a})
	}
}

// seedMounts returns the store of a bundle's synced directory, and the mounts that a copy loads from it. No two mounts have the same source
// or the same destination.
func seedMounts(m bundle.Manifest, now steading.EnvironmentSpec) (from runtimev1.StoreReference, mounts []filesync.SeedMount) {
	saved, err := SpecOf(m)
	synced := steading.SyncedVolume(saved.Volumes)
	if err != nil || synced == nil {
		return from, nil
	}
	from = decide.MountsStore
	from.Name = names.PodVolume(synced.Name)
	if !hasStore(m.Artifacts, from) || slices.ContainsFunc(saved.Volumes, func(v steading.Volume) bool { return v.Name == names.MountsVolume }) {
		return from, nil
	}
	for _, mount := range (decide.Comparison{Saved: saved, Current: now}).SyncedMounts() {
		if !slices.ContainsFunc(mounts, func(other filesync.SeedMount) bool { return other.From == mount.From || other.To == mount.To }) {
			mounts = append(mounts, mount.SeedMount)
		}
	}
	return from, mounts
}

// noteSyncedMounts records the mounts in the bundle's synced directory that a copy does not get. A mount that may hold only source code is
// not a gap.
func (l Loader) noteSyncedMounts(m bundle.Manifest, saved steading.EnvironmentSpec) {
	_, loaded := seedMounts(m, l.Claim.Spec)
	for _, mount := range (decide.Comparison{Saved: saved, Current: l.Claim.Spec}).SyncedMounts() {
		isLoaded := slices.ContainsFunc(loaded, func(other filesync.SeedMount) bool { return other.From == mount.From && other.To == mount.To })
		switch {
		case isLoaded, l.Scope.Service != "", !l.includesService(mount.Service):
		case mount.HoldsData():
			l.omit(runtimev1.Omission{
				Name: datagaps.DataOf(mount.Service, mount.Path), Reason: datagaps.NotInBackup, Receiver: mount.Service,
				Message: "it is in the synced directory of " + m.Environment + ". Move the data to a named volume, or to a seed that is deployed with --no-sync",
			})
		default:
			l.Status.Note("%s of %s has only the repository's files, and none from the synced directory of %s", mount.Path, mount.Service, m.Environment)
		}
	}
}
