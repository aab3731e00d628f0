package rollout

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// lostAfter is how long a pod may exceed its grace period before its node is considered lost.
const lostAfter = 30 * time.Second

const lostMessage = "the node of the previous pod has not confirmed that pod's termination: " +
	"if the node is lost, ask the operator to delete the Node or to add the taint node.kubernetes.io/out-of-service"

// PreviousPodMessage describes the wait for the previous pod of a service. If service is "", the message names no service.
func PreviousPodMessage(service string) string {
	if service == "" {
		return "waiting for the previous pod to exit"
	}
	return "waiting for the previous pod of " + service + " to exit"
}

// previousPods detects a container that cannot start until its previous pod has exited.
func (w Workloads) previousPods(_ string, now time.Time) (Progress, bool) {
	var waiting []string
	for _, d := range w.deployments {
		if service := d.Labels[names.LabelService]; w.awaitsPreviousPod(service, w.upcomingOf(service), now) {
			waiting = append(waiting, service)
		}
	}
	if len(waiting) == 0 {
		return Progress{}, false
	}
	// The cache lists Deployments in random order, and a pod on a lost node causes no event.
	return Progress{Reason: steading.ReasonRollingOut, Message: PreviousPodMessage(slices.Min(waiting)), Recheck: lostAfter}, true
}

// awaitsPreviousPod reports whether the previous pod of a service, or of the runtime if service is "", blocks the new pod. Either the
// scheduler rejects a pod in next, or the quota has no room for both pods.
func (w Workloads) awaitsPreviousPod(service string, next []corev1.Pod, now time.Time) bool {
	switch previous := w.previousPod(service); {
	case previous == nil: // The scheduler and the ReplicaSet retry a moment after the previous pod has exited.
		return w.exceedsQuota(service) && anyDeleted(podsOf(w.pods, service), now) ||
			slices.ContainsFunc(next, func(pod corev1.Pod) bool { return podstate.AwaitsPreviousPod(&pod) })
	case isLost(previous, now):
		return false
	default:
		return anyIs(next, podstate.Unscheduled) || w.exceedsQuota(service)
	}
}

// previousPod returns a terminating pod of a service or of the runtime that may still have a process, or nil. It ignores the pods of
// components, whose charts decide how many copies run.
func (w Workloads) previousPod(service string) *corev1.Pod {
	for _, pod := range podsOf(w.pods, service) {
		if pod.DeletionTimestamp != nil && alive(pod) && pod.Labels[names.LabelComponent] == "" {
			return &pod
		}
	}
	return nil
}

// anyDeleted reports whether one of the pods is being deleted, and is expected to release its quota.
func anyDeleted(pods []corev1.Pod, now time.Time) bool {
	return slices.ContainsFunc(pods, func(pod corev1.Pod) bool {
		return pod.DeletionTimestamp != nil && !isLost(&pod, now) && pod.Labels[names.LabelComponent] == ""
	})
}

// exceedsQuota reports whether the quota rejects the new pod of a service or of the runtime.
func (w Workloads) exceedsQuota(service string) bool {
	for i := range w.replicaSets {
		rs := &w.replicaSets[i]
		for _, c := range rs.Status.Conditions {
			if rs.Labels[names.LabelService] == service && w.isNewest(rs) && rejectedPod(c.Message).Reason == steading.ReasonQuotaExceeded {
				return true
			}
		}
	}
	return false
}

// isLost reports whether a pod should have terminated long ago. pod may be nil.
func isLost(pod *corev1.Pod, now time.Time) bool {
	return pod != nil && pod.DeletionTimestamp != nil && now.Sub(pod.DeletionTimestamp.Time) > lostAfter
}
