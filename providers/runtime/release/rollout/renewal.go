package rollout

import (
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// RenewalOf returns the value of [names.AnnotationRenewal] for the next deployment of a service, or of the runtime if service is "". A
// changed value restarts the service. The value changes if the pod of a leader was replaced after the service's command started, for
// example by an eviction or a backup. Leaders are the containers that the service must restart with, as listed in
// [names.AnnotationLeaders].
func (w Workloads) RenewalOf(service string) string {
	d := w.deploymentOf(service)
	if d == nil {
		return ""
	}
	renewal, since := d.Annotations[names.AnnotationRenewal], commandBegan(w.upcomingOf(service))
	if since.IsZero() {
		return renewal
	}
	for leader := range strings.FieldsSeq(d.Annotations[names.AnnotationLeaders]) {
		for _, pod := range w.upcomingOf(ServiceOf(steading.Container{Service: steading.Service{Name: leader}})) {
			// The times are comparable, because both come from the same node's clock.
			if started := pod.Status.StartTime; started != nil && started.After(since) {
				renewal, since = string(pod.UID), started.Time
			}
		}
	}
	return renewal
}

func (w Workloads) needsRenewal() bool {
	return slices.ContainsFunc(w.deployments, func(d appsv1.Deployment) bool {
		return d.Annotations[names.AnnotationLeaders] != "" && w.RenewalOf(d.Labels[names.LabelService]) != d.Annotations[names.AnnotationRenewal]
	})
}

// commandBegan returns a time by which a pod's command had started, after waiting for its dependencies. It returns zero if that time is
// unknown. It also returns zero for simulated pods and for pods that are held for kubectl steading run, because these do not wait for
// dependencies.
func commandBegan(pods []corev1.Pod) time.Time {
	for _, pod := range pods {
		for _, c := range pod.Status.ContainerStatuses {
			switch {
			case c.State.Running == nil, c.ContainerID == "", pod.Annotations[names.AnnotationHeld] != "":
			case podstate.WaitsInContainer(&pod):
				return readinessChanged(pod, c.State.Running.StartedAt.Time)
			default:
				return c.State.Running.StartedAt.Time
			}
		}
	}
	return time.Time{}
}

// readinessChanged returns when a pod became ready, or when it stopped being ready after its container had started. It returns zero if the
// container has never been ready. A service may be unready only because it uses a leader's old IP address, and must then be restarted too.
func readinessChanged(pod corev1.Pod, started time.Time) time.Time {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReady && (c.Status == corev1.ConditionTrue || c.LastTransitionTime.After(started)) {
			return c.LastTransitionTime.Time
		}
	}
	return time.Time{}
}
