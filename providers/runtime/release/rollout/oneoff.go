package rollout

import (
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const heldMessage = "the service's command is waiting for kubectl steading run"

// anyIs reports whether one of the pods is in the state s.
func anyIs(pods []corev1.Pod, s podstate.State) bool {
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool { return podstate.Judge(&pod).State == s })
}

func wantsPod(d *appsv1.Deployment) bool { return ptr.Deref(d.Spec.Replicas, 1) > 0 }

// isCurrent reports whether a Deployment has a pod with its current template.
func isCurrent(d *appsv1.Deployment) bool {
	return wantsPod(d) && d.Status.ObservedGeneration >= d.Generation && d.Status.UpdatedReplicas > 0
}

// finished reports whether the command of a service's newest pod has completed. The rollout then does not wait for the service, even while
// its container restarts.
func (w Workloads) finished(d *appsv1.Deployment) bool {
	name := d.Labels[names.LabelService]
	return isCurrent(d) && name != "" && anyIs(w.upcomingOf(name), podstate.Completed)
}

// exhausted reports whether the command of a Deployment's newest pod has failed and is not retried. The Deployment's status does not show
// this: the container idles, so the Deployment is still available.
func (w Workloads) exhausted(d *appsv1.Deployment) bool {
	name := d.Labels[names.LabelService]
	return name != "" && wantsPod(d) &&
		slices.ContainsFunc(w.upcomingOf(name), func(pod corev1.Pod) bool { return podstate.Judge(&pod).Exhausted() })
}

// heldPods detects pods whose own command is delayed while a user runs a command with kubectl steading run. This check comes before all
// checks for failures, because a rollback would terminate the user's command.
func (w Workloads) heldPods(string, time.Time) (Progress, bool) {
	return Progress{Reason: steading.ReasonRollingOut, Message: "waiting for kubectl steading run to finish"}, anyIs(w.upcoming(), podstate.Held)
}
