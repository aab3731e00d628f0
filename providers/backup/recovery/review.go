package recovery

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

// annotationReconcile repeats Crossplane's constant, whose package would link all types of Kubernetes into the plugin.
const annotationReconcile = "crossplane.io/reconcile-requested-at"

// RequestReview makes provider-backup compare a tenant's TenantExports with the bucket now, instead of within the hour. The provider reviews
// all of them when one is annotated.
func (c Cluster) RequestReview(ctx context.Context, tenant string) error {
	exports := c.in(v1alpha1.GroupVersion.WithKind("TenantExport"), names.TenantNamespace(tenant))
	first, err := exports.List(ctx, metav1.ListOptions{Limit: 1})
	if err != nil || len(first.Items) == 0 {
		return err
	}
	patch := fmt.Appendf(nil, `{"metadata":{"annotations":{%q:%q}}}`, annotationReconcile, time.Now().UTC().Format(time.RFC3339Nano))
	_, err = exports.Patch(ctx, first.Items[0].GetName(), types.MergePatchType, patch, metav1.PatchOptions{})
	return err
}
