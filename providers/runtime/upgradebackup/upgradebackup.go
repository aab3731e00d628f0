// Package upgradebackup describes the backup that precedes an automatic update, or a change of a database's image.
package upgradebackup

import (
	"context"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// keepFor is how long the backup is retained.
const keepFor steading.Period = "7d"

// IsSetUp reports whether the platform has backup storage. The reader must be uncached, because provider-backup may not be installed.
func IsSetUp(ctx context.Context, uncached client.Reader) (bool, error) {
	err := uncached.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, &backupv1.ClusterProviderConfig{})
	if kerrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return false, nil
	}
	return true, errors.Wrap(err, "cannot determine whether backups are set up")
}

// Export returns the TenantExport that backs up an environment.
func Export(claim v1alpha1.ClaimReference, name string) *backupv1.TenantExport {
	return &backupv1.TenantExport{
		ObjectMeta: metav1.ObjectMeta{Namespace: claim.Namespace, Name: name},
		Spec:       backupv1.TenantExportSpec{Environments: []string{claim.Name}, Trigger: backupv1.TriggerRequest, KeepFor: keepFor},
	}
}

// Progress returns the progress of the environment in an [Export], and whether that TenantExport exists.
func Progress(ctx context.Context, uncached client.Reader, claim v1alpha1.ClaimReference, name string) (_ backupv1.Progress, exists bool, _ error) {
	x := &backupv1.TenantExport{}
	err := uncached.Get(ctx, client.ObjectKey{Namespace: claim.Namespace, Name: name}, x)
	switch {
	case kerrors.IsNotFound(err), meta.IsNoMatchError(err):
		return backupv1.Progress{}, false, nil
	case err != nil:
		return backupv1.Progress{}, false, errors.Wrapf(err, "cannot read TenantExport %s", name)
	case len(x.Status.Environments) == 0:
		return backupv1.Progress{}, true, nil
	default:
		return x.Status.Environments[0].Progress, true, nil
	}
}
