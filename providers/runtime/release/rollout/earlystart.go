package rollout

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/earlystart"
)

// stopEarlyPods makes the Deployments that [earlystart.Begin] has configured appear as stopped, and returns their services.
func stopEarlyPods(all []appsv1.Deployment) (services []string) {
	for i := range all {
		if d := &all[i]; earlystart.AwaitsData(d) {
			services = append(services, d.Labels[names.LabelService])
			d.Spec.Replicas = new(int32(0))
			d.Status = appsv1.DeploymentStatus{ObservedGeneration: d.Generation}
		}
	}
	return services
}

// awaitsData reports whether an object belongs to a service that [stopEarlyPods] has stopped.
func (w Workloads) awaitsData(obj metav1.Object) bool {
	return slices.Contains(w.early, obj.GetLabels()[names.LabelService])
}
