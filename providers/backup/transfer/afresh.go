package transfer

import (
	"context"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// volumesOf returns the volumes whose data a server's dump replaces. It returns none unless the safety export has them all.
func (r *run) volumesOf(server *runtimev1.FoundStore, saved []v1alpha1.StoreProgress) (volumes []*runtimev1.FoundStore) {
	for _, f := range r.task.Status.AtProvider.Inventory.Stores {
		if server.Host == "" || f.CoveredBy != server.Workload {
			continue
		}
		if !slices.ContainsFunc(saved, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == f.StoreReference }) {
			return nil
		}
		volumes = append(volumes, &f)
	}
	return volumes
}

// condemn decides that a server starts afresh, and reports whether it can. That is tried once. All stores of the server are
// restored after it, also those that already were.
func (r *run) condemn(s *v1alpha1.StoreProgress, saved []v1alpha1.StoreProgress, why string) bool {
	server := r.found(s.StoreReference)
	if why == "" || s.Damage != "" || len(r.volumesOf(server, saved)) == 0 {
		return false
	}
	for _, other := range r.storesOf(server) {
		if other.Damage = why; other.State != v1alpha1.StoreWaiting {
			other.State = v1alpha1.StoreCopying
		}
	}
	return true
}

func (r *run) storesOf(server *runtimev1.FoundStore) (all []*v1alpha1.StoreProgress) {
	for i, s := range r.Stores {
		if f := r.found(s.StoreReference); f.Host != "" && f.Workload == server.Workload {
			all = append(all, &r.Stores[i])
		}
	}
	return all
}

// emptyVolumes takes the next step of emptying a server's volumes while it is stopped.
func (r *run) emptyVolumes(ctx context.Context, server *runtimev1.FoundStore, saved []v1alpha1.StoreProgress) error {
	var steps []step
	for _, volume := range r.volumesOf(server, saved) {
		steps = append(steps, step{action: mover.Empty, store: volume, doing: fmt.Sprintf("emptying %s, so that its server starts afresh", volume.Describe())})
	}
	for _, s := range steps[max(0, slices.IndexFunc(steps, r.ordered)):] {
		r.pause(r.catalog.Config.MaxRestore, r.servedForLoad(s.store, saved))
		if report, err := r.take(ctx, s); !report.Done {
			return err
		}
	}
	for _, s := range r.storesOf(server) {
		s.Emptied = true
	}
	return nil
}
