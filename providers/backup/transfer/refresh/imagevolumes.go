package refresh

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ImageVolumes returns the VOLUMEs on the home that a refresh replaces. A server that gets a dump keeps its files, because the dump is
// loaded into the running server.
func ImageVolumes(spec steading.EnvironmentSpec, onHome []runtimev1.ImageVolume, restored []v1alpha1.StoreProgress) []runtimev1.ImageVolume {
	containers := spec.Containers()
	return slices.DeleteFunc(slices.Clone(onHome), func(v runtimev1.ImageVolume) bool {
		return !slices.ContainsFunc(containers, func(c steading.Container) bool {
			return c.Name == v.Service && !c.Once && (!c.ServesStore() || !getsDump(c, restored))
		})
	})
}

// WasOnHome reports whether a backup's spec has the service of a VOLUME, and no other mount at its path. Otherwise the backup's home has
// at most outdated files for that VOLUME.
func WasOnHome(saved steading.EnvironmentSpec, v runtimev1.ImageVolume) bool {
	return slices.ContainsFunc(saved.Services, func(s steading.Service) bool {
		return s.Name == v.Service && !slices.ContainsFunc(s.Mounts, func(m steading.Mount) bool { return m.Path == v.Path })
	})
}

// SharesService reports whether two specs have a service in common. If name is not empty, only the service with that name counts.
func SharesService(saved, current steading.EnvironmentSpec, name string) bool {
	return slices.ContainsFunc(current.Services, func(s steading.Service) bool {
		return (name == "" || s.Name == name) && slices.ContainsFunc(saved.Services, func(before steading.Service) bool { return before.Name == s.Name })
	})
}
