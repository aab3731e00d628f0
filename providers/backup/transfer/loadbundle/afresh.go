package loadbundle

import (
	"context"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// startAfresh marks a damaged server to start on empty volumes, and reports whether that is possible. It is tried only once. All stores of
// the server are restored afterwards, including those that were already restored.
func (l Loader) startAfresh(s *v1alpha1.StoreProgress, damage string) bool {
	in := l.Inventory()
	server := *in.Find(s.StoreReference)
	if damage == "" || s.Damage != "" || len(decide.VolumesToEmpty(in, server, l.Saved)) == 0 {
		return false
	}
	for _, other := range decide.StoresOf(in, server, l.Status.Stores) {
		other.Damage = damage
		if other.State != v1alpha1.StoreWaiting {
			other.State = v1alpha1.StoreCopying
		}
	}
	return true
}

// emptyVolumes takes the next step of emptying a server's volumes while the server is stopped.
func (l Loader) emptyVolumes(ctx context.Context, server runtimev1.FoundStore) error {
	var jobs []reconciliation.Job
	for _, volume := range decide.VolumesToEmpty(l.Inventory(), server, l.Saved) {
		jobs = append(jobs, reconciliation.Job{Action: mover.Empty, Store: &volume, Doing: "emptying " + volume.Describe() + ", so that its server is reinitialized"})
	}
	for _, job := range l.Task.Remaining(jobs) {
		l.pauseFor(*job.Store)
		if report, err := l.Task.Take(ctx, job); !report.Done {
			return err
		}
	}
	for _, s := range decide.StoresOf(l.Inventory(), server, l.Status.Stores) {
		s.Emptied = true
	}
	return nil
}
