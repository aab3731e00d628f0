package reconciliation

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// missesDeletion reports whether a claim is deleted, and its data is not retained for the given request.
func (p *Platform) missesDeletion(ctx context.Context, request client.Object, claim *steading.Environment, runtime *runtimev1.Release) (bool, error) {
	export, isExport := request.(*v1alpha1.TenantExport)
	if !meta.WasDeleted(claim) || isExport && export.Spec.Trigger == v1alpha1.TriggerDeletion {
		return false, nil
	}
	if !isExport {
		return true, nil
	}
	exports := &v1alpha1.TenantExportList{}
	if err := p.Client.List(ctx, exports, client.InNamespace(claim.Namespace)); err != nil {
		return false, errors.Wrap(err, "cannot list the tenant's backups")
	}
	awaited := precedence.DeletionOf(claim, runtime).Awaited(exports.Items)
	return !slices.ContainsFunc(awaited, func(b precedence.AwaitedBackup) bool { return b.Export == export.Name }), nil
}

// OrderAfterDeletion ensures that a failure is dated after a deletion that has already arrived. Only such a failure blocks the deletion,
// and timestamps have whole seconds.
func (r *Run) OrderAfterDeletion(ctx context.Context) {
	if r.Status.Phase != v1alpha1.Failed {
		return
	}
	claim, runtime := &steading.Environment{}, &runtimev1.Release{}
	_ = r.Client.Get(ctx, client.ObjectKey(r.Environment), claim) // Ignore the errors: a missing object waits for nothing.
	_ = r.Client.Get(ctx, r.Key(), runtime)
	if next := precedence.DeletionOf(claim, runtime).Arrived.Add(time.Second); r.Status.Now.Before(next) {
		r.Status.CompletedAt = &metav1.Time{Time: next}
	}
}
