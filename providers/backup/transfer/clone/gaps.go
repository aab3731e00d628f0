package clone

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// hasGaps reports whether an Origin has completed without some of its data, or with a database that does not work.
func hasGaps(o *v1alpha1.Origin) bool {
	p := o.Status.AtProvider
	return p.Phase == v1alpha1.Complete && (p.Reason == steading.ReasonPartiallyRestored || p.Reason == steading.ReasonDataCheckFailed)
}

// mayResolveGaps reports whether a changed Environment, TenantRestore or TenantExport may resolve the gaps of an Origin.
func mayResolveGaps(o *v1alpha1.Origin, changed client.Object) bool {
	claim := o.Spec.ForProvider.Claim
	if !hasGaps(o) || changed.GetNamespace() != claim.Namespace {
		return false
	}
	switch changed := changed.(type) {
	case *v1alpha1.TenantRestore:
		return changed.Status.Phase.Final()
	case *v1alpha1.TenantExport:
		return changed.Status.Phase.Final() && len(o.Status.AtProvider.FailedChecks) > 0
	default:
		return changed.GetName() == claim.Name
	}
}

// resolveGaps removes the gaps that no longer exist from an Origin's status, and thus from the Environment's condition Restored. The result
// outlasts the restore or the backup that has resolved a gap.
func resolveGaps(ctx context.Context, p *reconciliation.Platform, o *v1alpha1.Origin) error {
	if !hasGaps(o) {
		return nil
	}
	c, claim := p.Client, o.Spec.ForProvider.Claim
	e, restores, exports := &steading.Environment{}, &v1alpha1.TenantRestoreList{}, &v1alpha1.TenantExportList{}
	if err := c.Get(ctx, client.ObjectKey(claim), e); err != nil {
		return errors.Wrap(client.IgnoreNotFound(err), "cannot read the Environment")
	}
	isRehearsal, err := p.IsScratch(ctx, claim.Namespace, claim.Name)
	if err != nil {
		return err
	}
	// Before v0.11.0, every omission counted as a gap. That is still the case for a rehearsal.
	if !datagaps.Has(o.Status.AtProvider) && !isRehearsal {
		o.Status.AtProvider = datagaps.Reevaluated(o.Status.AtProvider)
		return nil
	}
	if err := errors.Join(c.List(ctx, restores, client.InNamespace(claim.Namespace)), c.List(ctx, exports, client.InNamespace(claim.Namespace))); err != nil {
		return errors.Wrap(err, "cannot list the tenant's restores and backups")
	}
	var backups []v1alpha1.EnvironmentExport
	for _, x := range exports.Items {
		backups = append(backups, x.Status.Environments...)
	}
	o.Status.AtProvider = datagaps.HistoryOf(e, restores.Items, backups).Unresolved(o.Status.AtProvider)
	return nil
}
