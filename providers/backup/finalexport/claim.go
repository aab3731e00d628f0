package finalexport

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/manifests"
)

// ofClaim maps an Environment to its FinalExport.
func ofClaim(_ context.Context, claim client.Object) []reconcile.Request {
	tenant, _ := names.TenantOf(claim.GetNamespace())
	return framework.Requests(names.Environment(tenant, claim.GetName()))
}

// skips reports whether the claim has the annotation that skips the final export. It reads the claim itself, because Crossplane does not
// copy the annotations of a deleted claim to its composite.
func skips(claim client.Object) bool {
	return claim.GetAnnotations()[names.AnnotationSkipFinalExport] == "true"
}

// claimChanged reports whether an update of a claim affects the last backup, or the objects that are copied for it.
func claimChanged(before, now client.Object) bool {
	if skips(before) != skips(now) || manifests.IsApplied(before) != manifests.IsApplied(now) {
		return true
	}
	return before.GetGeneration() != now.GetGeneration() && (manifests.IsApplied(now) || now.GetDeletionTimestamp() != nil)
}

// observeDeletion retains the FinalExport of a deleted claim until the last backup is complete or abandoned.
func (e *external) observeDeletion(ctx context.Context, mg *v1alpha1.FinalExport) (framework.State, error) {
	claim, err := e.claims.Metadata(ctx, claimOf(mg))
	switch {
	case err != nil:
		return framework.Unknown, err
	case claim == nil || !framework.DeletedWith(mg, claim):
		return framework.Missing, nil
	case skips(claim), claim.Annotations[names.AnnotationAbandon] == string(mg.Spec.ForProvider.Identity.UID):
		return framework.Missing, e.claims.Deleting(ctx, claimOf(mg))
	}
	e.RequeueAfter(time.Minute) // Poll only as a fallback: a change of the export enqueues the FinalExport.
	v, err := e.follow(ctx, mg)
	switch {
	case err != nil:
		return framework.Unknown, err
	case v.reason == "":
		e.recordSavedEvent(ctx, mg)
		return framework.Missing, e.claims.Deleting(ctx, claimOf(mg))
	case v.reason == steading.ReasonExportFailed:
		return framework.Current, e.blocked(ctx, mg, v.message)
	case e.due: // Set no message: Delete runs next, and reports its own failure.
		return framework.Current, nil
	default:
		framework.MarkDeletionUnblocked(mg)
		return framework.Current, e.claims.Saving(ctx, claimOf(mg), "the deletion waits for the last backup: "+v.message)
	}
}

// Delete starts or retries the last backup. The bundle outlives the FinalExport.
func (e *external) Delete(ctx context.Context, mg *v1alpha1.FinalExport) error {
	if !e.due {
		return nil
	}
	if err := e.Apply(ctx, mg); err != nil {
		return errors.Join(err, e.blocked(ctx, mg, err.Error()))
	}
	return nil
}

// blocked reports that the deletion is blocked. The message puts the remedy before the cause, because a long cause may be truncated.
func (e *external) blocked(ctx context.Context, mg *v1alpha1.FinalExport, cause string) error {
	id := mg.Spec.ForProvider.Identity
	message := fmt.Sprintf("the deletion waits for the last backup (to delete without a backup, run kubectl steading delete %s/%s --skip-backup): %s",
		id.Tenant, id.Environment, cause)
	framework.MarkDeletionBlocked(mg, steading.ReasonExportFailed, message)
	return e.claims.SavingFailed(ctx, claimOf(mg), message)
}

func (e *external) recordSavedEvent(ctx context.Context, mg *v1alpha1.FinalExport) {
	p, export := mg.Spec.ForProvider, mg.Status.AtProvider.Export
	if export == "" {
		return
	}
	e.claims.Event(ctx, claimOf(mg), event.Normal(event.Reason(steading.ConditionDeletionSaved), fmt.Sprintf(
		"backup %s keeps the data for %s; to restore it: kubectl steading clone %s/%s %[4]s --from %[1]s",
		export, p.KeepFor, p.Identity.Tenant, p.Claim.Name)))
}
