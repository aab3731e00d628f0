package placement

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A straggler is a managed resource that Crossplane created after the deletion of its composite had begun. The garbage collector finds it
// only once another resource of the composite has disappeared, which never happens if those resources wait for the straggler.

const (
	// collectorGrace is how long the garbage collector may take to delete a composite's managed resources.
	collectorGrace = 15 * time.Second
	// stragglerPoll is the interval between later searches. A FinalExport is not watched.
	stragglerPoll = time.Minute
)

// deleteStragglers deletes the stragglers of a Placement that was deleted with its claim, and schedules the next search. kinds lists the
// kinds that the Placement waits for.
func (p *reconciliation) deleteStragglers(ctx context.Context, pl *v1alpha1.Placement, kinds []schema.GroupVersionKind) error {
	claim := framework.Metadata(steading.GroupVersion.WithKind(steading.EnvironmentKind))
	if err := p.reader.Get(ctx, client.ObjectKey(pl.Spec.ForProvider.Claim), claim); err != nil || !framework.DeletedWith(pl, claim) {
		return errors.Wrapf(client.IgnoreNotFound(err), "cannot read Environment %s", pl.Spec.ForProvider.Claim.Name)
	}
	if left := collectorGrace - p.clock.Since(pl.DeletionTimestamp.Time); left > 0 {
		p.searchAfter = min(left, collectorGrace)
		return nil
	}
	if p.searchAfter == 0 {
		p.searchAfter = stragglerPoll
	}
	// The Boundary and the Releases wait for the FinalExport, which takes the last backup once it is deleted.
	for _, kind := range slices.Concat([]schema.GroupVersionKind{backupv1.GroupVersion.WithKind(backupv1.FinalExportKind)}, kinds) {
		if err := p.deleteAll(ctx, kind, pl.Spec.ForProvider.Identity); err != nil {
			return err
		}
	}
	return nil
}

// deleteAll deletes an environment's managed resources of one kind, unless their deletion has begun.
func (p *reconciliation) deleteAll(ctx context.Context, kind schema.GroupVersionKind, id v1alpha1.Identity) error {
	l := &metav1.PartialObjectMetadataList{}
	l.SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	err := p.reader.List(ctx, l, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(id.UID)})
	if client.IgnoreNotFound(err) != nil && !apimeta.IsNoMatchError(err) { // provider-backup is optional.
		return errors.Wrapf(err, "cannot list the kind %s", kind.Kind)
	}
	for _, mg := range l.Items {
		if mg.DeletionTimestamp != nil {
			continue
		}
		mg.SetGroupVersionKind(kind)
		if err := p.client.Delete(ctx, &mg, client.Preconditions{UID: &mg.UID}); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete %s %s", kind.Kind, mg.Name)
		}
	}
	return nil
}
