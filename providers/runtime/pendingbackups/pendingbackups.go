// Package pendingbackups delays the deletion of an environment's data until its backups have finished. It supplies the facts for
// [precedence.Deletion], and reports the wait on the claim.
//
// The wait is derived from the TenantExports alone, so it needs no FinalExport, and holds while provider-backup is down.
package pendingbackups

import (
	"context"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// An Environment reads the backups that the deletion of one environment waits for.
type Environment struct {
	Cache, Uncached client.Reader
	Identity        v1alpha1.Identity
	Claim           v1alpha1.ClaimReference
}

// Spares reports whether a deleted Boundary or Release must keep working for a backup.
func (e Environment) Spares(ctx context.Context, mg resource.Managed) (bool, error) {
	if last, err := framework.AwaitsLastBackup(ctx, e.Uncached, mg, e.Identity, e.Claim); last || err != nil {
		return last, err
	}
	awaited, err := e.awaited(ctx, mg)
	return awaited != nil, err
}

// SparesAndReports is like [Environment.Spares], and also reports the wait on the claim. The FinalExport reports the last backup.
func (e Environment) SparesAndReports(ctx context.Context, mg resource.Managed, claims *framework.ClaimReporter) (bool, error) {
	if last, err := framework.AwaitsLastBackup(ctx, e.Uncached, mg, e.Identity, e.Claim); last || err != nil {
		return last, err
	}
	awaited, err := e.awaited(ctx, mg)
	if err != nil {
		return false, err
	}
	claim := framework.EnvironmentClaim(e.Claim)
	switch {
	case awaited == nil && mg.GetCondition(steading.ConditionDeletionBlocked).Reason == steading.ReasonExportFailed:
		if err := claims.Deleting(ctx, claim); err != nil {
			return false, err
		}
		framework.MarkDeletionUnblocked(mg)
		return false, nil
	case awaited == nil:
		return false, nil
	case awaited.Blocks():
		message := e.describe(awaited)
		framework.MarkDeletionBlocked(mg, steading.ReasonExportFailed, message)
		return true, claims.SavingFailed(ctx, claim, message)
	default:
		framework.MarkDeletionUnblocked(mg)
		return true, claims.Saving(ctx, claim, e.describe(awaited))
	}
}

// awaited returns the first backup that delays the deletion of a managed resource, or nil.
func (e Environment) awaited(ctx context.Context, mg resource.Managed) (first *precedence.AwaitedBackup, _ error) {
	// Timestamps have whole seconds, so a later request can appear to precede the deletion. It must not revive what is being removed.
	if mg.GetDeletionTimestamp() == nil || mg.GetCondition(xpv2.TypeReady).Reason == xpv2.ReasonDeleting {
		return first, nil
	}
	exports := &backupv1.TenantExportList{}
	err := e.Uncached.List(ctx, exports, client.InNamespace(e.Claim.Namespace))
	if kerrors.IsNotFound(err) || meta.IsNoMatchError(err) { // provider-backup is optional.
		return first, nil
	}
	if err != nil || len(exports.Items) == 0 {
		return first, errors.Wrap(err, "cannot check whether the environment has unfinished backups")
	}
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if err := e.Uncached.Get(ctx, client.ObjectKey(e.Claim), claim); err != nil {
		return first, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's claim")
	}
	all := precedence.DeletionOf(claim, mg).Awaited(exports.Items)
	if len(all) == 0 || e.skips(claim) {
		return first, nil
	}
	whole, err := e.deletesEverything(ctx, mg, claim)
	if whole {
		first = &all[0]
	}
	return first, err
}

func (e Environment) skips(claim metav1.Object) bool {
	annotations := claim.GetAnnotations()
	return annotations[names.AnnotationSkipFinalExport] == "true" || annotations[names.AnnotationAbandon] == string(e.Identity.UID)
}

// deletesEverything reports whether a managed resource was deleted with its claim or by an expiry, rather than as a removed component.
func (e Environment) deletesEverything(ctx context.Context, mg, claim metav1.Object) (bool, error) {
	if framework.DeletedWith(mg, claim) {
		return true, nil
	}
	placement := &v1alpha1.Placement{}
	err := e.Cache.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(e.Identity.Tenant, e.Identity.Environment)}, placement)
	return placement.Status.AtProvider.Schedule.Is(steading.ScheduleExpired), errors.Wrap(client.IgnoreNotFound(err), "cannot read the Placement")
}

// describe returns the message for the claim. It puts the remedies before the cause, because a long cause may be truncated.
func (e Environment) describe(b *precedence.AwaitedBackup) string {
	name := e.Identity.Tenant + "/" + e.Identity.Environment
	skip := "to delete without it, run kubectl steading delete " + name + " --skip-backup"
	switch {
	case b.Phase == backupv1.Failed:
		return fmt.Sprintf("the deletion is blocked, because backup %s failed (to try again, run kubectl steading backup %s; %s): %s", b.Export, name, skip, b.Message)
	case b.Blocks():
		return fmt.Sprintf("the deletion waits for backup %s (%s): %s", b.Export, skip, b.Message)
	default:
		return fmt.Sprintf("the deletion waits for backup %s (%s)", b.Export, skip)
	}
}
