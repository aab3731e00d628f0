package rollout

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
)

// stopping reports whether an individually stopped service still has a pod.
func (w Workloads) stopping(service string) bool {
	return slices.Contains(w.stopped, service) && slices.ContainsFunc(podsOf(w.pods, service), alive)
}

// alive reports whether a pod may still have a process. A stop does not wait for the removal of a terminated pod: that takes the kubelet
// another second, and evicted pods are not removed at all.
func alive(p corev1.Pod) bool {
	return p.Status.Phase != corev1.PodFailed && p.Status.Phase != corev1.PodSucceeded
}

// draining returns a pod that is still exiting after its Deployment was scaled down, or nil. It ignores the services that stay stopped.
func (w Workloads) draining(now time.Time) *corev1.Pod {
	for _, pod := range w.pods {
		if alive(pod) && !isLost(&pod, now) && w.scaledDown(&pod) && !slices.Contains(w.stopped, pod.Labels[names.LabelService]) {
			return &pod
		}
	}
	return nil
}

// scaledDown reports whether a pod's Deployment has no replicas, or the pod was detached from it.
func (w Workloads) scaledDown(pod *corev1.Pod) bool {
	rs := controllerOf(pod, w.replicaSets)
	if rs == nil {
		return metav1.GetControllerOf(pod) == nil && pod.DeletionTimestamp != nil
	}
	d := controllerOf(rs, w.deployments)
	return d != nil && !wantsPod(d)
}

// needsStopped reports whether a Deployment depends on a stopped service. Such a Deployment may wait or fail indefinitely, which is the
// expected result of stopping that service. The Deployment therefore does not block the rollout, and the environment can still be ready and
// become idle.
func (w Workloads) needsStopped(d *appsv1.Deployment) bool {
	needs := strings.Fields(d.Annotations[names.AnnotationNeeds])
	return slices.ContainsFunc(w.stopped, func(service string) bool {
		other := w.deploymentOf(service)
		return other != nil && slices.Contains(needs, other.Name)
	})
}
