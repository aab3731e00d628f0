package transfer

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// mostBeside is how many further stores get their pod before the pause. The others get it in the pause, one after the other.
const mostBeside = 3

// besideHome returns the stores whose pods start with the home's, so that the pause holds no start of theirs.
func (r *run) besideHome(further []v1alpha1.StoreProgress) (beside []v1alpha1.StoreProgress) {
	for _, s := range further {
		switch f := r.found(s.StoreReference); {
		case stores.TraitsOf(s.Kind).Partial || withoutVolume(*f):
			return nil // Other servers run during its dump than afterwards, so the order matters.
		case len(beside) < mostBeside && (r.live(s) || r.answers(*f)):
			beside = append(beside, s)
		}
	}
	return beside
}

// answers reports whether a store's server is known to run. Only the Task's own step waits for a server.
func (r *run) answers(f runtimev1.FoundStore) bool {
	ready := func(v runtimev1.FoundStore) bool { return v.CoveredBy == f.Workload && v.Shared }
	return f.Host != "" && (f.Kind != stores.Command || slices.ContainsFunc(r.task.Status.AtProvider.Inventory.Stores, ready))
}

// orderBeside orders those steps together with the home's, and then keeps their URLs valid.
func (r *run) orderBeside(ctx context.Context, e *v1alpha1.EnvironmentExport) error {
	want := &r.task.Spec.ForProvider
	if home := e.Stores[0]; home.State == v1alpha1.StoreCopied || r.ordered(step{doing: exporting(home)}) {
		for i := range want.Beside {
			r.keepValid(ctx, &want.Beside[i])
		}
		return nil
	}
	for _, s := range r.besideHome(e.Stores[1:]) {
		if err := r.order(ctx, r.dumping(ctx, e.Bundle, s, besideTheHome)); err != nil {
			return r.plainly(err)
		}
	}
	return nil
}

// besideStarts reports whether the pod of a step beside the home's has yet to start.
func (r *run) besideStarts() bool {
	return slices.ContainsFunc(r.task.Spec.ForProvider.Beside, func(s runtimev1.Step) bool {
		unit, report := r.unit(s.ID)
		return !unit.Exited && !unit.Silent && report.Stage != mover.Waiting
	})
}

// besideWaits reports whether a step beside the home's may be waiting for its turn.
func (r *run) besideWaits() bool {
	return slices.ContainsFunc(r.task.Spec.ForProvider.Beside, func(s runtimev1.Step) bool {
		unit, report := r.unit(s.ID)
		return !unit.Exited && (unit.Report == "" || report.Stage == mover.Waiting)
	})
}
