package decide

import (
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// AllServers returns the workloads of all servers, for a pause that stops none.
func AllServers(in Inventory) []string { return serversOf(in, in.All()) }

func serversOf(in Inventory, served []v1alpha1.StoreProgress) (workloads []string) {
	for _, s := range served {
		if found := in.Find(s.StoreReference); found.Host != "" {
			workloads = append(workloads, found.Workload)
		}
	}
	return workloads
}

// ServersForDump returns the workloads that must be running at this point of an export.
func ServersForDump(in Inventory, p v1alpha1.Progress) (workloads []string) {
	for _, s := range in.Stores {
		if notDumped(p.NotIncluded, s) && mustKeepRunning(s) {
			workloads = append(workloads, s.Workload)
		}
	}
	var served []v1alpha1.StoreProgress
	for _, s := range p.Stores {
		switch found, copied := *in.Find(s.StoreReference), s.State == v1alpha1.StoreCopied; {
		case WithoutVolume(found) && !copied: // This store's data may be in any other server.
			return append(workloads, AllServers(in)...)
		case datastores.TraitsOf(s.Kind).Partial && copied && !WithoutVolume(found): // Stop its server, so that its volumes are copied at rest.
		default:
			served = append(served, s)
		}
	}
	return append(workloads, serversOf(in, served)...)
}

// ServersForLoad returns the workloads that must be running while the next store is restored. saved holds the stores of the safety copy. A
// server that kept running during the safety copy is stopped only if files that it uses are replaced.
func ServersForLoad(in Inventory, next runtimev1.FoundStore, saved, restored []v1alpha1.StoreProgress) []string {
	switch {
	case next.Host != "" && WithoutVolume(next): // The store's data may be in another server that was restored as files.
		return AllServers(in)
	case next.Host != "":
		return serversOf(in, slices.Concat(saved, restored))
	default:
		return serversOf(in, slices.DeleteFunc(slices.Clone(saved), func(kept v1alpha1.StoreProgress) bool {
			return slices.ContainsFunc(restored, func(s v1alpha1.StoreProgress) bool {
				found := *in.Find(s.StoreReference)
				return found.Host == "" && affects(found, *in.Find(kept.StoreReference))
			})
		}))
	}
}
