package transfer

import (
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// storesOfServices declares the services' stores as those of the runtime, in whose release they are.
func storesOfServices(tenant string, services []steading.Service) (all []steading.Store) {
	for _, s := range services {
		for _, store := range s.Stores {
			replaced := store.Volumes
			if len(replaced) == 0 {
				replaced = s.MountedVolumes()
			}
			store.Name, store.Workload = names.ServiceStore(s.Name, store.Name), names.ServiceWorkload(tenant, s.Name)
			store.Container, store.Service, store.Volumes = names.ServiceContainer, names.ServiceHost(s.Name), nil
			for _, v := range replaced {
				store.Volumes = append(store.Volumes, names.PodVolume(v))
			}
			all = append(all, store)
		}
	}
	return all
}
