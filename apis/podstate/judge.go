// Package podstate classifies a pod's status. The providers and the plugin share it, so that they agree on whether a pod has failed. It
// uses neither the pod's spec, which caches drop, nor a clock. The caller decides how long a state may last.
package podstate

import (
	"cmp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
)

// A State is the classification of a pod's status.
type State string

// States of a pod.
const (
	// Terminating is a pod that is being deleted.
	Terminating State = "Terminating"
	// Ended is a pod that has succeeded, failed permanently or been evicted. Its controller replaces it, or reports the failure.
	Ended State = "Ended"
	// Unscheduled is a pod that has not been scheduled to a node.
	Unscheduled State = "Unscheduled"
	// Starting is a pod that is not ready, and has no sign of trouble.
	Starting State = "Starting"
	// Held is a pod whose command waits for kubectl steading run.
	Held State = "Held"
	// FindsVolumes is a pod that has detected that its image declares VOLUMEs that the pod does not mount. provider-runtime replaces the
	// pod.
	FindsVolumes State = "FindsVolumes"
	// Unprepared is a pod that was started without its init containers (a quick start) or with a mounted agent, and failed.
	// provider-runtime replaces it with a pod that has all init containers.
	Unprepared State = "Unprepared"
	// Retrying is a pod with a container that has just exited with an error, or waits for an unusual reason.
	Retrying State = "Retrying"
	// NotPulled is a pod with an image that cannot be pulled.
	NotPulled State = "NotPulled"
	// Crashing is a pod with a container that keeps exiting, cannot be run, or has failed and has no retries left.
	Crashing State = "Crashing"
	// Completed is a pod whose command has exited with code 0, and is configured to restart only on failure.
	Completed State = "Completed"
	// Ready is a pod that passes its checks.
	Ready State = "Ready"
)

// A Verdict is a pod's state together with its cause.
type Verdict struct {
	State State
	// Container is the status of the container that causes the state. For a pod that is starting or ready, it is the container with the
	// most restarts, if any has restarted.
	Container corev1.ContainerStatus
	// Reason and Detail are the reason and the message that Kubernetes reports for the state. They may be empty.
	Reason, Detail string
}

// Failing reports whether the pod is unlikely to become ready without intervention.
func (v Verdict) Failing() bool { return v.State == NotPulled || v.State == Crashing }

// Exhausted reports whether the pod's command has failed and will not be retried. The pod may still be ready, because its container keeps
// running idle.
func (v Verdict) Exhausted() bool { return v.State == Crashing && finalFailure(v.Container) != nil }

// Judge returns the state of a pod.
func Judge(pod *corev1.Pod) Verdict {
	scheduled := condition(pod, corev1.PodScheduled)
	switch {
	case pod.DeletionTimestamp != nil:
		return Verdict{State: Terminating}
	case pod.Status.Phase == corev1.PodSucceeded, pod.Status.Phase == corev1.PodFailed:
		return Verdict{State: Ended, Reason: pod.Status.Reason, Detail: pod.Status.Message}
	case scheduled.Status == corev1.ConditionFalse && !isWriteConflict(scheduled):
		return Verdict{State: Unscheduled, Reason: scheduled.Reason, Detail: scheduled.Message}
	default:
		return JudgeContainers(pod)
	}
}

// isWriteConflict reports whether the scheduler's write to a new volume's claim has collided with that of the volume controller. The
// scheduler retries a second later.
func isWriteConflict(scheduled corev1.PodCondition) bool {
	return scheduled.Reason == corev1.PodReasonSchedulerError && strings.Contains(scheduled.Message, "the object has been modified")
}

// JudgeContainers is like [Judge], but considers only the container statuses. It can explain why a pod has terminated.
func JudgeContainers(pod *corev1.Pod) Verdict {
	containers := slices.Concat(pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses)
	for _, r := range rules {
		if i := slices.IndexFunc(containers, func(c corev1.ContainerStatus) bool { return r.applies(pod, c) }); i >= 0 {
			return causedBy(r.state, containers[i])
		}
	}
	v := Verdict{State: Starting}
	if IsReady(pod) {
		v.State = Ready
	}
	for _, c := range containers {
		if c.RestartCount > v.Container.RestartCount {
			v.Container = c
		}
	}
	return v
}

func causedBy(s State, c corev1.ContainerStatus) Verdict {
	if w := c.State.Waiting; w != nil {
		return Verdict{State: s, Container: c, Reason: w.Reason, Detail: w.Message}
	}
	ended := cmp.Or(c.State.Terminated, &corev1.ContainerStateTerminated{})
	return Verdict{State: s, Container: c, Reason: ended.Reason, Detail: ended.Message}
}

// IsReady reports whether a pod has the condition Ready, whatever else its state is.
func IsReady(pod *corev1.Pod) bool {
	return condition(pod, corev1.PodReady).Status == corev1.ConditionTrue
}

// AwaitsPreviousPod reports whether the scheduler has rejected the pod of a runtime or a service because the container's previous pod had
// not exited. That is the only anti-affinity of these pods, and the scheduler names the cause only in its message.
func AwaitsPreviousPod(pod *corev1.Pod) bool {
	scheduled := condition(pod, corev1.PodScheduled)
	return pod.Labels[names.LabelComponent] == "" && scheduled.Status == corev1.ConditionFalse &&
		strings.Contains(scheduled.Message, "didn't match pod anti-affinity rules")
}

func condition(pod *corev1.Pod, t corev1.PodConditionType) corev1.PodCondition {
	if i := slices.IndexFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Type == t }); i >= 0 {
		return pod.Status.Conditions[i]
	}
	return corev1.PodCondition{}
}
