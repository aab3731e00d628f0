package overlap

import (
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// usageMatches returns an error unless the Tenant's usage and the namespace's quota both equal the claim's size. After a rollback, they
// may also have the CPU and memory of the restored deployment. The clones must have been deleted.
func (r *run) usageMatches() error {
	tenant := harness.Get(r.t, r.suite, harness.Tenant(r.tenant, steading.TenantSpec{}))
	u := tenant.Status.Usage
	if u == nil {
		return errors.New("the Tenant reports no usage")
	}
	used := steading.Resources{CPU: u.CPU.Projected, Memory: u.Memory.Projected, Storage: u.Storage.Projected}
	hard := harness.Get(r.t, r.suite, &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: r.namespace(), Name: names.Quota}}).Spec.Hard
	limit := steading.Resources{CPU: hard[corev1.ResourceLimitsCPU], Memory: hard[corev1.ResourceLimitsMemory], Storage: hard[corev1.ResourceRequestsStorage]}
	size := *r.claim.Spec.Size
	if !used.Equal(limit) || !used.Equal(size) && !used.Equal(r.withRoomForRollback(size)) {
		return fmt.Errorf("the Tenant's usage is %s and the namespace's quota is %s, but the claim's size is %s", formatSize(used), formatSize(limit), formatSize(size))
	}
	r.log.printf("the Tenant's usage is %s for a size of %s", formatSize(used), formatSize(size))
	return nil
}

// withRoomForRollback raises a size to the CPU and memory of the deployment that runs after a rollback.
func (r *run) withRoomForRollback(size steading.Resources) steading.Resources {
	release := harness.Get(r.t, r.suite, &runtimev1.Release{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: r.namespace()}})
	o := release.Status.AtProvider
	if o.State != runtimev1.ReleaseRolledBack || o.Deployed == nil {
		return size
	}
	return size.Max(steading.Resources{CPU: o.Deployed.Caps.CPU, Memory: o.Deployed.Caps.Memory})
}

func formatSize(r steading.Resources) string {
	return fmt.Sprintf("%s CPU, %s memory, %s storage", &r.CPU, &r.Memory, &r.Storage)
}
