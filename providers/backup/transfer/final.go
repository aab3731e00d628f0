package transfer

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// NothingToExport reports whether an export has ended because backups do not reach any of the environment's data.
func NothingToExport(p v1alpha1.Progress) bool {
	return p.Phase == v1alpha1.Skipped || p.Phase == v1alpha1.Failed && p.Reason == reasonNoData
}

// addRemoved puts the components that wait for this export back into the claim as it was read. The bundle then has their Secrets, and a
// claim that their data fits.
func (r *run) addRemoved(ctx context.Context) error {
	if export, ok := r.owner.(*v1alpha1.TenantExport); !ok || export.Spec.Trigger != v1alpha1.TriggerDeletion {
		return nil
	}
	final := &v1alpha1.FinalExport{}
	err := r.client.Get(ctx, r.taskKey(), final)
	for _, removed := range final.Spec.ForProvider.Components {
		if !slices.ContainsFunc(r.claim.Spec.Components, func(c steading.Component) bool { return c.Name == removed.Name }) {
			r.claim.Spec.Components = append(r.claim.Spec.Components, removed)
		}
	}
	return errors.Wrap(client.IgnoreNotFound(err), "cannot read the FinalExport")
}
