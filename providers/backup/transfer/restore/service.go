package restore

import (
	"cmp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A bundle stores the data of all services under the runtime's component name. The functions in this file use the Environment spec saved in
// the bundle to identify each service's data, so they work for bundles of every release.

// serviceIn returns the named service from the Environment spec that is saved in a bundle.
func serviceIn(m bundle.Manifest, name string) (steading.Service, error) {
	spec, err := loadbundle.SpecOf(m)
	if err != nil {
		return steading.Service{}, err
	}
	var all []string
	for _, s := range spec.Services {
		if s.Name == name {
			return s, nil
		}
		all = append(all, s.Name)
	}
	return steading.Service{}, failure.New(failure.ClaimDiffers, "backup %s has no service %s; its services are: %s",
		m.Export, name, cmp.Or(strings.Join(all, ", "), "none"))
}

// savedName returns the name that a service had at the time of the backup. That is the name of the only saved service whose dump the service
// gets, or else, if no saved service has the name, of the only one that wrote to the service's volumes.
func savedName(m bundle.Manifest, now steading.EnvironmentSpec, name string) string {
	saved, _ := loadbundle.SpecOf(m) // The caller reads the spec again, and reports the error.
	targets, _ := loadbundle.TargetsOf(m, now)
	i := slices.IndexFunc(now.Services, func(s steading.Service) bool { return s.Name == name })
	if i < 0 {
		return name
	}
	var dumped, writers []string
	for _, s := range saved.Services {
		for dump, target := range targets {
			if hasStore(s, dump.Name) && hasStore(now.Services[i], target.Name) {
				dumped = append(dumped, s.Name)
			}
		}
		if slices.ContainsFunc(s.Mounts, func(mount steading.Mount) bool {
			return !mount.ReadOnly && !isSynced(saved, mount) && slices.Contains(now.Services[i].MountedVolumes(), mount.Volume)
		}) {
			writers = append(writers, s.Name)
		}
	}
	switch _, err := serviceIn(m, name); {
	case len(slices.Compact(dumped)) == 1:
		return dumped[0]
	case err != nil && len(writers) == 1:
		return writers[0]
	default:
		return name
	}
}

// hasStore reports whether a service declares the store that has the given name in a bundle.
func hasStore(s steading.Service, name string) bool {
	return slices.ContainsFunc(s.Stores, func(store steading.Store) bool { return names.ServiceStore(s.Name, store.Name) == name })
}

// ofService returns the dumps of a service, and the volumes that it can write to.
func ofService(m bundle.Manifest, name string) ([]bundle.Artifact, error) {
	s, err := serviceIn(m, name)
	if err != nil {
		return nil, err
	}
	spec, err := loadbundle.SpecOf(m)
	if err != nil {
		return nil, err
	}
	if len(s.Stores) > 0 { // Skip the synced project volume: restoring a database must not revert it.
		s.Mounts = slices.DeleteFunc(s.Mounts, func(mount steading.Mount) bool { return isSynced(spec, mount) })
	}
	var wanted []bundle.Artifact
	for _, a := range m.Artifacts {
		written := slices.ContainsFunc(s.Mounts, func(mount steading.Mount) bool { return !mount.ReadOnly && holds(a, mount) })
		dumped := a.Kind != datastores.Volume && hasStore(s, a.Name)
		if a.Component == names.RuntimeContainer && (written || dumped) {
			wanted = append(wanted, a)
		}
	}
	if len(wanted) == 0 {
		return nil, failure.New(failure.ClaimDiffers, "backup %s has no dump of service %s, and no volume that the service writes to. "+
			"The service's data in its image's VOLUMEs or in the clone is part of the home: restore the component %s", m.Export, name, names.RuntimeContainer)
	}
	return wanted, nil
}

// isSynced reports whether a mount refers to the project's folder, or to the volume that replaces it without sync.
func isSynced(spec steading.EnvironmentSpec, mount steading.Mount) bool {
	synced := steading.SyncedVolume(spec.Volumes)
	return synced != nil && synced.Name == mount.Volume || mount.Volume == names.MountsVolume
}

// holds reports whether an artifact is the volume of a mount.
func holds(a bundle.Artifact, mount steading.Mount) bool {
	return a.Kind == datastores.Volume && mount.Volume != "" && a.Name == names.PodVolume(mount.Volume)
}

// noteSharedVolumes adds a note for each other container that mounts a volume that is restored for a service.
func noteSharedVolumes(status *reconciliation.Status, spec steading.EnvironmentSpec, service string, restored []bundle.Artifact) {
	for _, other := range spec.Containers() {
		for _, mount := range other.Mounts {
			if other.Name != service && slices.ContainsFunc(restored, func(a bundle.Artifact) bool { return holds(a, mount) }) {
				status.Note("%s also mounts the volume %s, and sees the restored files", other.Name, mount.Volume)
			}
		}
	}
}
