package transfer

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// noVolume is the reason of an omission for a store that may lose its data when its server stops.
const noVolume = "NoVolume"

// withoutVolume reports whether a store has its data in memory, in an emptyDir, or in another server.
func withoutVolume(s runtimev1.FoundStore) bool {
	return s.Capacity == 0 && s.Kind != stores.Volume && s.Kind != stores.Check
}

func (r *run) stopped() bool { return r.runtime.Spec.ForProvider.Power == steading.PowerStopped }

// pause asks the Task to scale everything to zero, except the servers of these stores.
func (r *run) pause(limit steading.Period, served []v1alpha1.StoreProgress) {
	hold := &runtimev1.Hold{Limit: metav1.Duration{Duration: limit.Duration()}, Up: r.sparedServers()}
	hold.Closed = r.kind != v1alpha1.TenantExportKind
	for _, s := range served {
		if f := r.found(s.StoreReference); f.Host != "" {
			hold.Up = append(hold.Up, f.Workload)
		}
	}
	r.task.Spec.ForProvider.Hold = hold
}

// allStores returns all stores of the inventory, for a hold that stops no server.
func (r *run) allStores() (all []v1alpha1.StoreProgress) {
	for _, s := range r.task.Status.AtProvider.Inventory.Stores {
		all = append(all, v1alpha1.StoreProgress{StoreReference: s.StoreReference})
	}
	return all
}

// servedForDump returns the stores whose servers run at this point of an export.
func (r *run) servedForDump(planned []v1alpha1.StoreProgress) (served []v1alpha1.StoreProgress) {
	for _, s := range planned {
		switch f, copied := r.found(s.StoreReference), s.State == v1alpha1.StoreCopied; {
		case withoutVolume(*f) && !copied: // Its data may be in any other server.
			return r.allStores()
		case stores.TraitsOf(s.Kind).Partial && copied && !withoutVolume(*f): // Its volumes are copied at rest.
		default:
			served = append(served, s)
		}
	}
	return served
}

// servedForLoad returns the stores whose servers run while one is restored. A server that has run through the safety export
// stops only if files of its component are replaced.
func (r *run) servedForLoad(next *runtimev1.FoundStore, saved []v1alpha1.StoreProgress) []v1alpha1.StoreProgress {
	if next.Host != "" && withoutVolume(*next) { // Its database may have come back as files.
		return r.allStores()
	}
	if next.Host != "" {
		return slices.Concat(saved, r.Stores)
	}
	return slices.DeleteFunc(slices.Clone(saved), func(kept v1alpha1.StoreProgress) bool {
		return slices.ContainsFunc(r.Stores, func(s v1alpha1.StoreProgress) bool {
			return s.Component == kept.Component && r.found(s.StoreReference).Host == ""
		})
	})
}

// keptRunning returns the components that a safety export must not stop: they would come back empty, or sealed.
func (r *run) keptRunning() (components []string) {
	for _, s := range r.task.Status.AtProvider.Inventory.Stores {
		if !r.stopped() && s.Broken == "" && (withoutVolume(s) || stores.TraitsOf(s.Kind).StaysUp && r.restores(s.StoreReference)) {
			components = append(components, s.Component)
		}
	}
	return components
}
