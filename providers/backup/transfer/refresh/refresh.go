// Package refresh contains the rules that spec.refresh adds to a restore in place: which data it omits, which environments may receive the
// data, and which one-off services run again. It does no I/O.
//
// A refresh that does not complete leaves a record on the home, which keeps the environment stopped. See package overwrite.
package refresh

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// Home is the store of the home volume.
var Home = volume("home")

func volume(name string) runtimev1.StoreReference {
	return runtimev1.StoreReference{Component: names.RuntimeContainer, Name: name, Kind: datastores.Volume}
}

// Keeps reports whether a refresh leaves a store unchanged. It keeps the home except for its [ImageVolumes], and a volume that is synced in any of the specs. It also
// keeps the volume of the writable bind mounts if one of the specs syncs those mounts instead.
func Keeps(store runtimev1.StoreReference, specs ...steading.EnvironmentSpec) bool {
	return store == Home || slices.ContainsFunc(specs, func(spec steading.EnvironmentSpec) bool {
		synced := steading.SyncedVolume(spec.Volumes)
		return synced != nil && store == volume(names.PodVolume(synced.Name)) || SyncsInstead(spec, store)
	})
}

// SyncsInstead reports whether a store is the volume of the writable bind mounts, and a spec has a synced directory in its place.
func SyncsInstead(spec steading.EnvironmentSpec, store runtimev1.StoreReference) bool {
	return store == volume(names.PodVolume(names.MountsVolume)) && steading.SyncedVolume(spec.Volumes) != nil &&
		!slices.ContainsFunc(spec.Volumes, func(v steading.Volume) bool { return v.Name == names.MountsVolume })
}

func isOneOff(c steading.Container) bool {
	return !c.IsRuntime() && (c.Once || c.Restart == steading.RestartOnFailure)
}

// OneOffs returns the names of the one-off services that must run again, because they or their dependencies use restored data. A service
// cannot declare that it depends on a component, so the data of a component affects all one-off services.
func OneOffs(all []steading.Container, restored []v1alpha1.StoreProgress, replaced []runtimev1.ImageVolume) (again []string) {
	ofComponent := slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool { return s.Component != names.RuntimeContainer })
	affected := map[string]bool{}
	for range all { // No chain of dependencies is longer than the list.
		for _, c := range all {
			hasData := uses(c, restored) || slices.ContainsFunc(replaced, func(v runtimev1.ImageVolume) bool { return v.Service == c.Name })
			affected[c.Name] = ofComponent || hasData || slices.ContainsFunc(c.DependsOn, func(d steading.Dependency) bool { return affected[d.Service] })
		}
	}
	for _, c := range all {
		if affected[c.Name] && isOneOff(c) {
			again = append(again, c.Name)
		}
	}
	return again
}

// uses reports whether a container mounts a restored volume, or declares a restored store.
func uses(c steading.Container, restored []v1alpha1.StoreProgress) bool {
	return getsDump(c, restored) || slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool {
		return slices.ContainsFunc(c.Mounts, func(m steading.Mount) bool {
			return m.Volume != "" && s.StoreReference == volume(names.PodVolume(m.Volume))
		})
	})
}

// getsDump reports whether a container declares a restored store that is not a volume.
func getsDump(c steading.Container, restored []v1alpha1.StoreProgress) bool {
	return slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool {
		return s.Kind != datastores.Volume && s.Component == names.RuntimeContainer &&
			slices.ContainsFunc(c.Stores, func(store steading.Store) bool { return s.Name == names.ServiceStore(c.Name, store.Name) })
	})
}
