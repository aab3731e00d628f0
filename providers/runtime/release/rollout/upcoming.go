package rollout

import (
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
)

// Each event of a pod evaluates the rollout, which calls these functions several times for each service. They therefore copy only the
// objects that they return.

// upcoming returns the pods that are not terminating, evicted or part of an old ReplicaSet.
func (w Workloads) upcoming() (all []corev1.Pod) {
	for i := range w.pods {
		if w.isUpcoming(&w.pods[i]) {
			all = append(all, w.pods[i])
		}
	}
	return all
}

// upcomingOf returns the upcoming pods of a service. If service is "", it returns those that belong to no service.
func (w Workloads) upcomingOf(service string) (all []corev1.Pod) {
	for i := range w.pods {
		if w.pods[i].Labels[names.LabelService] == service && w.isUpcoming(&w.pods[i]) {
			all = append(all, w.pods[i])
		}
	}
	return all
}

func (w Workloads) isUpcoming(pod *corev1.Pod) bool {
	rs := controllerOf(pod, w.replicaSets)
	return pod.DeletionTimestamp == nil && alive(*pod) && (rs == nil || w.isNewest(rs))
}

// serving returns a running pod of the current rollout that does not belong to a service, or nil.
func (w Workloads) serving() *corev1.Pod {
	for _, pod := range w.upcomingOf("") {
		if pod.Status.Phase == corev1.PodRunning {
			return &pod
		}
	}
	return nil
}

// current returns each Deployment's newest ReplicaSet. Older ReplicaSets are omitted, because their conditions are stale.
func (w Workloads) current() (all []*appsv1.ReplicaSet) {
	for i := range w.deployments {
		if rs := w.newestOf(&w.deployments[i]); rs != nil {
			all = append(all, rs)
		}
	}
	return all
}

// isNewest reports whether an element of w.replicaSets is the newest ReplicaSet of its Deployment.
func (w Workloads) isNewest(rs *appsv1.ReplicaSet) bool {
	d := controllerOf(rs, w.deployments)
	return d != nil && w.newestOf(d) == rs
}

func (w Workloads) newestOf(d *appsv1.Deployment) (newest *appsv1.ReplicaSet) {
	for i := range w.replicaSets {
		if rs := &w.replicaSets[i]; metav1.IsControlledBy(rs, d) && (newest == nil || revision(rs) > revision(newest)) {
			newest = rs
		}
	}
	return newest
}

func revision(rs *appsv1.ReplicaSet) int64 {
	n, err := strconv.ParseInt(rs.Annotations["deployment.kubernetes.io/revision"], 10, 64)
	if err != nil {
		return 0
	}
	return n
}

// controllerOf returns the candidate that controls an object, or nil.
func controllerOf[T any, P interface {
	*T
	metav1.Object
}](obj metav1.Object, candidates []T) P {
	ref := metav1.GetControllerOfNoCopy(obj)
	for i := range candidates {
		if c := P(&candidates[i]); ref != nil && c.GetUID() == ref.UID {
			return c
		}
	}
	return nil
}
