package edge

import (
	"context"
	stderrors "errors"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// needsWithdrawal reports whether a restore with hooks is running, and the gate is unavailable or has not confirmed in time that it blocks
// requests. Only the removal of the routes then keeps visitors from the restored data.
func (e *external) needsWithdrawal(ctx context.Context, p v1alpha1.EdgeParameters, pl *targetNamespace, g *gateUsage) (bool, error) {
	restore, since := gateconfig.Restore(&g.task), g.task.Status.AtProvider.PausedAt
	switch {
	case restore == "" || !gateconfig.MustClose(g.task.Spec.ForProvider):
		return false, nil
	case g.problem != nil:
		return true, nil
	case since == nil || e.before(since.Add(gateconfig.ConfirmTimeout)):
		return false, nil
	}
	have, exists, err := ensure.Find(ctx, pl.provider, table(p.Namespace))
	return !exists || !gateconfig.Held(have.Annotations, restore, g.pods), err
}

// withdrawRoutes plans to delete all routes of the Edge. The hosts stay reserved.
func withdrawRoutes(ctx context.Context, mg *v1alpha1.Edge, pl *targetNamespace, in *namespaceState) error {
	before := len(in.todo)
	err := stderrors.Join(dropRoutes(ctx, mg.Spec.ForProvider, pl, in), leaveGate(ctx, mg, pl, in))
	in.closed = len(in.todo) == before
	in.problem = first(in.problem, exposing)
	return err
}
