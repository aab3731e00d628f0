package framework

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/reconciler/managed"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// minSparedInterval and maxSparedInterval are the bounds of the poll interval for a deleted object that [Managed.Spared] keeps running.
// Such an object polls instead of watching its FinalExport, because provider-backup is optional.
const minSparedInterval, maxSparedInterval = 2 * time.Second, 30 * time.Second

// AwaitsLastBackup reports whether a managed resource of an environment was deleted with its claim, and the last backup is not complete
// yet. Crossplane marks all of a claim's resources as deleted at once, and the FinalExport stays until that backup is complete.
func AwaitsLastBackup(ctx context.Context, uncached client.Reader, mg metav1.Object, id v1alpha1.Identity, of v1alpha1.ClaimReference) (bool, error) {
	if mg.GetDeletionTimestamp() == nil {
		return false, nil
	}
	export := Metadata(backupv1.GroupVersion.WithKind(backupv1.FinalExportKind))
	err := uncached.Get(ctx, client.ObjectKey{Namespace: names.SystemNamespace, Name: names.Environment(id.Tenant, id.Environment)}, export)
	if kerrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return false, nil
	}
	if err != nil {
		return false, errors.Wrap(err, "cannot check whether the environment's last backup is complete")
	}
	claim := Metadata(EnvironmentClaim(of).gvk())
	if err := uncached.Get(ctx, client.ObjectKey(of), claim); err != nil {
		return false, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's claim")
	}
	return export.Labels[names.LabelComposite] == string(id.UID) && DeletedWith(mg, claim), nil
}

// DeletedWith reports whether a managed resource was deleted by the deletion of its claim. It is false for a resource that the composition
// had already dropped.
func DeletedWith(mg, claim metav1.Object) bool {
	its, claims := mg.GetDeletionTimestamp(), claim.GetDeletionTimestamp()
	return its != nil && claims != nil && !its.Before(claims)
}

// spare reconciles a deleted object as if it had not been deleted.
func (r *reconciler[T]) spare(ctx context.Context, mg T, policy managed.ManagementPoliciesChecker) (_ reconcile.Result, write bool) {
	deletedAt := mg.GetDeletionTimestamp()
	mg.SetDeletionTimestamp(nil)
	defer mg.SetDeletionTimestamp(deletedAt)
	e, err := r.Connect(ctx, mg)
	if err != nil {
		return r.failed(mg, "connect", err)
	}
	result, write := r.converge(ctx, mg, e, policy)
	result.RequeueAfter = min(result.RequeueAfter, max(r.o.Clock.Since(deletedAt.Time)/10, minSparedInterval), maxSparedInterval)
	return result, write
}
