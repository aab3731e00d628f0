package recovery

import (
	"cmp"
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/retention"
)

// RetentionState returns the TenantExports, restores and clones of all tenants, as far as they can be read.
func (c Cluster) RetentionState(ctx context.Context, now time.Time) (*retention.State, error) {
	exports, restores, origins := &v1alpha1.TenantExportList{}, &v1alpha1.TenantRestoreList{}, &v1alpha1.OriginList{}
	err := cmp.Or(
		c.listInto(ctx, v1alpha1.TenantRestoreKind, metav1.NamespaceAll, restores),
		c.listInto(ctx, v1alpha1.OriginKind, names.SystemNamespace, origins),
		c.listInto(ctx, v1alpha1.TenantExportKind, metav1.NamespaceAll, exports),
	)
	return retention.ForOperator(now, exports.Items, restores.Items, origins.Items), err
}

// Records returns the backups in the TenantExports of all tenants.
func (c Cluster) Records(ctx context.Context) ([]retention.Backup, error) {
	exports := &v1alpha1.TenantExportList{}
	err := c.listInto(ctx, v1alpha1.TenantExportKind, metav1.NamespaceAll, exports)
	return retention.BackupsOf(exports.Items), err
}

func (c Cluster) listInto(ctx context.Context, kind, namespace string, into runtime.Object) error {
	list, err := c.in(v1alpha1.GroupVersion.WithKind(kind), namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("cannot list the %ss: %w", kind, err)
	}
	return runtime.DefaultUnstructuredConverter.FromUnstructured(list.UnstructuredContent(), into)
}
