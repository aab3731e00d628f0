package release

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/release/rollout"
)

// permissionRecheck is how often a stalled rollout checks for the missing permission, because granting it causes no event.
const permissionRecheck = 30 * time.Second

// explainStall reports an evicted pod that stalls the rollout, if the provider may not delete it.
func (e *external) explainStall(ctx context.Context, w rollout.Workloads, r rollout.Progress) rollout.Progress {
	if r.Missing || r.Reason != steading.ReasonRollingOut && r.Reason != steading.ReasonDeployFailed {
		return r
	}
	pod := w.StallingPod()
	if pod == nil || !kerrors.IsForbidden(e.client.Delete(ctx, pod, client.DryRunAll)) {
		return r
	}
	r.Reason = steading.ReasonDeployFailed
	r.Message = fmt.Sprintf("the evicted pod %s stalls the rollout, and the Context's credential may not delete pods: "+
		"give the credential that permission, or run kubectl delete pod %[1]s --namespace %s on the Context's cluster", pod.Name, pod.Namespace)
	r.Recheck = permissionRecheck
	return r
}

// deleteObsoletePods deletes the evicted pods of earlier rollouts. With the strategy Recreate, Kubernetes resumes a rollout when the
// Deployment's last pod is deleted. It never deletes an evicted pod itself, so the rollout would stall without any running pod.
func (e *external) deleteObsoletePods(ctx context.Context) error {
	for _, pod := range e.obsoletePods {
		// A Context's credential may not have this permission, which explainStall reports.
		if err := e.client.Delete(ctx, &pod); client.IgnoreNotFound(err) != nil && !kerrors.IsForbidden(err) {
			return errors.Wrap(err, "cannot delete an obsolete pod")
		}
	}
	return nil
}
