package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A Comparison compares the spec in a backup with the spec of the environment that gets the backup's data.
type Comparison struct {
	Saved, Current steading.EnvironmentSpec
	// Restored holds the stores that get data.
	Restored []v1alpha1.StoreProgress
}

// Receiver returns the service or component that should get the data of a store of the backup, although the environment has no such store.
// It returns "" if the data is not needed, because its service or its mount was removed.
func (c Comparison) Receiver(store runtimev1.StoreReference) string {
	if store.Component != names.RuntimeContainer {
		if slices.ContainsFunc(c.Current.Components, func(k steading.Component) bool { return k.Name == store.Component }) {
			return store.Component
		}
		return ""
	}
	for _, before := range c.Saved.Containers() {
		for _, now := range c.Current.Containers() {
			if !now.Once && !c.getsDump(now) && (c.missesVolume(before, now, store) || c.missesDump(before, now, store)) {
				return now.Name
			}
		}
	}
	return ""
}

// missesVolume reports whether a container that wrote to a volume of the backup now starts with an empty directory in its place.
func (c Comparison) missesVolume(before, now steading.Container, store runtimev1.StoreReference) bool {
	return before.Name == now.Name && slices.ContainsFunc(before.Mounts, func(m steading.Mount) bool {
		if m.Volume == "" || m.ReadOnly || volumeStore(m.Volume) != store {
			return false
		}
		if data := DataMount(now); hasDatabase(now) && DataMount(before).Volume == m.Volume {
			return !data.Temporary && !c.getsVolume(data.Volume)
		}
		at := serverconfig.MountOf(now.Service, m.Path)
		return at.Path == m.Path && c.staysEmpty(at.Volume)
	})
}

// missesDump reports whether a container has the name or a volume of the server whose dump the backup has.
func (c Comparison) missesDump(before, now steading.Container, store runtimev1.StoreReference) bool {
	return store.Kind != datastores.Volume && slices.ContainsFunc(before.Stores, func(s steading.Store) bool {
		if s.External() || names.ServiceStore(before.Name, s.Name) != store.Name {
			return false
		}
		volumes := s.Volumes
		if len(volumes) == 0 {
			volumes = before.MountedVolumes()
		}
		inherited := func(volume string) bool { return slices.Contains(volumes, volume) && c.staysEmpty(volume) }
		return before.Name == now.Name || slices.ContainsFunc(now.MountedVolumes(), inherited)
	})
}

// MovedOffHome returns an omission for each database whose files are on the backup's home, while its server now reads an empty volume.
func (c Comparison) MovedOffHome() (omitted []runtimev1.Omission) {
	for _, now := range c.Current.Containers() {
		wasOnHome := func(before steading.Container) bool {
			return before.Name == now.Name && hasDatabase(before) && DataMount(before).Path == ""
		}
		if data := DataMount(now); hasDatabase(now) && c.staysEmpty(data.Volume) && !c.getsDump(now) && slices.ContainsFunc(c.Saved.Containers(), wasOnHome) {
			omitted = append(omitted, runtimev1.Omission{
				Name: datagaps.DataOf(now.Name, data.Path), Reason: datagaps.NotInBackup, Receiver: now.Name,
				Message: "the service had no volume at the time of the backup. Move the source's data to that volume, and back it up again",
			})
		}
	}
	return omitted
}

func (c Comparison) getsDump(container steading.Container) bool {
	return isDumped(container, c.Restored)
}

func (c Comparison) getsVolume(name string) bool {
	return name != "" && Includes(c.Restored, volumeStore(name))
}

// staysEmpty reports whether a volume is filled neither by the restore nor with the project's files.
func (c Comparison) staysEmpty(volume string) bool {
	synced := steading.SyncedVolume(c.Current.Volumes)
	return volume != "" && volume != names.MountsVolume && (synced == nil || synced.Name != volume) && !c.getsVolume(volume)
}

func volumeStore(name string) runtimev1.StoreReference {
	return runtimev1.StoreReference{Component: names.RuntimeContainer, Name: names.PodVolume(name), Kind: datastores.Volume}
}

// hasDatabase reports whether a container runs the server of a known database that keeps its data on disk.
func hasDatabase(c steading.Container) bool {
	entry := databases.OfImage(c.Image)
	return entry.Data != "" && !entry.InMemory && !c.Once && serverconfig.OfService(c.Service).Server().Runs()
}

// DataMount returns the mount that holds the files of a known database, or the zero value. That mount is below the database's directory, as
// for PostgreSQL, or else it contains the directory.
func DataMount(c steading.Container) steading.Mount {
	data := databases.OfImage(c.Image).Data
	if data == "" {
		return steading.Mount{}
	}
	mount := serverconfig.MountOf(c.Service, data)
	if i := slices.IndexFunc(c.Mounts, func(m steading.Mount) bool { return serverconfig.Within(m.Path, data) }); i >= 0 && mount.Path != data {
		return c.Mounts[i]
	}
	return mount
}

// MissingFromBackup returns the stores of an environment whose data an incomplete backup does not have.
func MissingFromBackup(in Inventory, omissions []bundle.Omission, restored []v1alpha1.StoreProgress) (missing []runtimev1.FoundStore) {
	for _, s := range in.Stores {
		describes := func(o bundle.Omission) bool {
			lost := o.DataMissing || o.Reason == string(steading.ReasonVolumeLost) || o.Reason == string(steading.ReasonVolumeDeleting)
			return lost && slices.Contains([]string{dumpOf(s), "volume " + s.VolumeClaim, "volume of " + s.Describe()}, o.Name)
		}
		dumped := slices.ContainsFunc(restored, func(r v1alpha1.StoreProgress) bool {
			return s.Covered && in.Find(r.StoreReference).Workload == s.CoveredBy
		})
		if slices.ContainsFunc(omissions, describes) && !Includes(restored, s.StoreReference) && !dumped && !WithoutVolume(s) && !s.Declaration.External() {
			missing = append(missing, s)
		}
	}
	return missing
}
