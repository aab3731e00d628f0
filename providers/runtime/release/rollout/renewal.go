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

// RenewalOf returns what the next deployment writes as [names.AnnotationRenewal] of a service, or for "" of the runtime. It changes when
// a leader's pod was replaced behind the running command's back, as by an eviction or a backup.
func (w Workloads) RenewalOf(service string) string {
	d := w.deploymentOf(service)
	if d == nil {
		return ""
	}
	renewal, since := d.Annotations[names.AnnotationRenewal], commandBegan(podsOf(w.upcoming(), service))
	if since.IsZero() {
		return renewal
	}
	for leader := range strings.FieldsSeq(d.Annotations[names.AnnotationLeaders]) {
		for _, pod := range podsOf(w.upcoming(), ServiceOf(steading.Container{Service: steading.Service{Name: leader}})) {
			// Both times are by the clock of the one node.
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

// commandBegan returns a time by which a pod's command had begun, after its wait for others. It is zero if that is not known. A held pod
// and a simulated one wait for nobody.
func commandBegan(pods []corev1.Pod) time.Time {
	for _, pod := range pods {
		for _, c := range pod.Status.ContainerStatuses {
			switch {
			case c.State.Running == nil, c.ContainerID == "", pod.Annotations[names.AnnotationHeld] != "":
			case podstate.IsQuick(&pod):
				return readySince([]corev1.Pod{pod})
			default:
				return c.State.Running.StartedAt.Time
			}
		}
	}
	return time.Time{}
}
