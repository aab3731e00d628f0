package export

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
)

// scope returns the workloads that the export may stop. It returns nil for all workloads if a stop loses nothing, because the environment
// is already stopped, or is about to be deleted.
func (x export) scope(ctx context.Context) (*runtimev1.HoldScope, error) {
	in, final := x.Inventory(), &v1alpha1.FinalExport{}
	var scope *runtimev1.HoldScope
	switch {
	case in.Stopped:
	case x.owner.Spec.Trigger != v1alpha1.TriggerDeletion:
		scope = decide.BackupScope(in, nil)
	case !meta.WasDeleted(x.Claim):
		if err := x.Client.Get(ctx, x.Key(), final); client.IgnoreNotFound(err) != nil {
			return nil, errors.Wrap(err, "cannot read the FinalExport")
		}
		var removed []string
		for _, c := range final.Spec.ForProvider.Components {
			removed = append(removed, c.Name)
		}
		if !final.Spec.ForProvider.Expired {
			scope = decide.BackupScope(in, removed)
		}
	}
	return scope, nil
}

// pauseMayHelp reports whether a copy that has failed before the pause may succeed during it. A pod that cannot start next to a workload
// cannot do so during the pause either, unless the pause stops that workload. Another attempt would then only freeze the environment.
func (x export) pauseMayHelp(err error) bool {
	store := x.Task.Want().Step.Store
	if failure.Reason(err) != runtimev1.ReasonCannotRun || x.owner.Spec.Trigger == v1alpha1.TriggerDeletion || store == nil {
		return true
	}
	in := x.Inventory()
	return decide.StopsUsers(decide.BackupScope(in, nil), *in.Find(*store))
}
