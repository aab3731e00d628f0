package rollout

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
)

// replacedWithin is the longest time between a pod's termination and the creation of its replacement. A later pod results from a start or a
// restart. The evicted pod still exists then, because Kubernetes keeps it as long as its ReplicaSet.
const replacedWithin = time.Minute

// Eviction describes why the kubelet evicted the pod that the given pod replaces. It returns "" if all contains no such pod.
func Eviction(pod corev1.Pod, all []corev1.Pod) string {
	owner := metav1.GetControllerOf(&pod)
	if owner == nil {
		return ""
	}
	evicted := slices.DeleteFunc(slices.Clone(all), func(p corev1.Pod) bool {
		return alive(p) || evictionMessage(p) == "" || !metav1.IsControlledBy(&p, &metav1.ObjectMeta{UID: owner.UID}) ||
			pod.CreationTimestamp.Sub(lastTransition(p)).Abs() > replacedWithin
	})
	if len(evicted) == 0 {
		return ""
	}
	last := slices.MaxFunc(evicted, func(a, b corev1.Pod) int { return lastTransition(a).Compare(lastTransition(b)) })
	subject := "the previous pod"
	if service := pod.Labels[names.LabelService]; service != "" {
		subject = "service " + service
	}
	return subject + " was evicted" + evictionCause(evictionMessage(last))
}

// evictionMessage returns the kubelet's message about a pod's eviction, or "". A pod whose containers exit with code 0 keeps only the
// condition, and a pod that exceeds its own storage limit gets only the reason.
func evictionMessage(p corev1.Pod) string {
	for _, c := range p.Status.Conditions {
		if c.Type == corev1.DisruptionTarget && c.Reason == corev1.PodReasonTerminationByKubelet {
			return c.Message
		}
	}
	if p.Status.Reason == "Evicted" {
		return p.Status.Message
	}
	return ""
}

// evictionCause turns the kubelet's message into the end of a sentence, without the measurements.
func evictionCause(message string) string {
	first, _, _ := strings.Cut(message, ". ")
	switch {
	case strings.HasSuffix(first, "resource: ephemeral-storage"), strings.Contains(first, string(corev1.NodeDiskPressure)):
		return " because its node was low on disk space: delete unused files, or ask the operator for a larger disk"
	case strings.HasSuffix(first, "resource: memory"):
		return " because its node was low on memory: ask the operator to raise the environments' memory requests"
	default:
		return ": " + strings.TrimSuffix(first, ".")
	}
}

// lastTransition returns when a pod's conditions last changed. A pod that the kubelet rejected has none.
func lastTransition(p corev1.Pod) time.Time {
	last := p.CreationTimestamp.Time
	for _, c := range p.Status.Conditions {
		if c.LastTransitionTime.After(last) {
			last = c.LastTransitionTime.Time
		}
	}
	return last
}

// ObsoletePods returns the terminated pods whose ReplicaSet has been scaled to zero, or was deleted by a stop with a timeout.
func (w Workloads) ObsoletePods() (obsolete []corev1.Pod) {
	for _, pod := range w.pods {
		if alive(pod) || pod.DeletionTimestamp != nil {
			continue
		}
		scaledDown := slices.ContainsFunc(w.replicaSets, func(rs appsv1.ReplicaSet) bool {
			return ptr.Deref(rs.Spec.Replicas, 1) == 0 && metav1.IsControlledBy(&pod, &rs)
		})
		if scaledDown || metav1.GetControllerOf(&pod) == nil {
			obsolete = append(obsolete, pod)
		}
	}
	return obsolete
}

// StallingPod returns an obsolete pod whose Deployment should have a new pod and has none, or nil.
func (w Workloads) StallingPod() *corev1.Pod {
	for _, pod := range w.ObsoletePods() {
		service := pod.Labels[names.LabelService]
		if d := w.deploymentOf(service); d != nil && wantsPod(d) && len(w.upcomingOf(service)) == 0 {
			return &pod
		}
	}
	return nil
}
