package podstate

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
)

// AnnotationReport on a pod without init containers contains the report of an earlier pod's init containers.
const AnnotationReport = "steading.dev/report"

// IsQuick reports whether a pod was started without its init containers.
func IsQuick(pod *corev1.Pod) bool { return pod.Annotations[AnnotationReport] != "" }

// AnnotationMountsAgent is set on a pod that mounts the agent's image instead of copying the agent in an init container.
const AnnotationMountsAgent = "steading.dev/mounts-agent"

// MountsAgent reports whether a pod or a pod template has [AnnotationMountsAgent].
func MountsAgent(pod metav1.Object) bool { return pod.GetAnnotations()[AnnotationMountsAgent] != "" }

// AnnotationWaits is set on a pod whose main container waits for its dependencies even in a full start.
const AnnotationWaits = "steading.dev/waits"

// WaitsInContainer reports whether a pod's main container may be running while its command still waits for other services.
func WaitsInContainer(pod *corev1.Pod) bool {
	return IsQuick(pod) || pod.Annotations[AnnotationWaits] != ""
}

// Container names and termination messages that Steading's agent produces in a pod's status. Agents of earlier releases remain in running
// pods, so these strings must never change.
const (
	prepareContainer  = "prepare"
	finishedMessage   = "finished"
	exhaustedMessage  = "retries exhausted"
	unpreparedMessage = "unprepared"
)

const crashLoop = "CrashLoopBackOff"

// The kubelet's reasons for a container that does not run.
var (
	usualWaits  = []string{"", "ContainerCreating", "PodInitializing"}
	pullReasons = []string{"ImagePullBackOff", "ErrImagePull", "InvalidImageName", "ErrImageNeverPull", "ImageInspectError", "RegistryUnavailable"}
	cannotRun   = []string{"CreateContainerError", "CreateContainerConfigError", "RunContainerError", "StartError"}
)

// rules maps container statuses to pod states, in order of precedence. The first rule that applies to any container determines the state.
var rules = []struct {
	state   State
	applies func(*corev1.Pod, corev1.ContainerStatus) bool
}{
	{Held, isHeld},
	{Unprepared, isUnprepared},
	{Unprepared, lacksMountedAgent},
	{Completed, hasFinished},
	{Crashing, func(_ *corev1.Pod, c corev1.ContainerStatus) bool { return finalFailure(c) != nil }},
	{FindsVolumes, findsVolumes},
	{NotPulled, func(_ *corev1.Pod, c corev1.ContainerStatus) bool { return slices.Contains(pullReasons, waitsFor(c)) }},
	{Crashing, func(_ *corev1.Pod, c corev1.ContainerStatus) bool {
		return waitsFor(c) == crashLoop || cannotStart(c)
	}},
	{Retrying, func(_ *corev1.Pod, c corev1.ContainerStatus) bool {
		return !slices.Contains(usualWaits, waitsFor(c)) || c.State.Terminated != nil && c.State.Terminated.ExitCode != 0
	}},
}

func waitsFor(c corev1.ContainerStatus) string {
	return cmp.Or(c.State.Waiting, &corev1.ContainerStateWaiting{}).Reason
}

// cannotStart reports whether the kubelet cannot create or start the container. It ignores timeouts of the kubelet's ConfigMap and Secret
// cache, because a later attempt succeeds.
func cannotStart(c corev1.ContainerStatus) bool {
	return slices.Contains(cannotRun, waitsFor(c)) && !strings.Contains(c.State.Waiting.Message, "cache: timed out waiting")
}

// endedWith reports whether the current or the previous termination of a container matches the predicate.
func endedWith(c corev1.ContainerStatus, is func(*corev1.ContainerStateTerminated) bool) bool {
	now, before := c.State.Terminated, c.LastTerminationState.Terminated
	return now != nil && is(now) || before != nil && is(before)
}

func isHeld(pod *corev1.Pod, c corev1.ContainerStatus) bool {
	runsCommand := c.Name == names.ServiceContainer || c.Name == names.RuntimeContainer
	return pod.Annotations[names.AnnotationHeld] != "" && runsCommand && c.State.Running != nil && c.RestartCount == 0 && !c.Ready
}

// isUnprepared reports whether a container has failed in a pod that was started without its init containers. This happens if the agent's
// binary is missing or cannot be run, the pinned digest cannot be pulled, or a folder has been emptied.
func isUnprepared(pod *corev1.Pod, c corev1.ContainerStatus) bool {
	if !IsQuick(pod) || c.State.Running != nil {
		return false
	}
	return slices.Contains(pullReasons, waitsFor(c)) || cannotStart(c) ||
		endedWith(c, func(t *corev1.ContainerStateTerminated) bool {
			return t.Message == unpreparedMessage || slices.Contains(cannotRun, t.Reason)
		})
}

// lacksMountedAgent reports whether the first container that runs a mounted agent has failed before the agent ran. The agent itself always
// leaves a message.
func lacksMountedAgent(pod *corev1.Pod, c corev1.ContainerStatus) bool {
	if !MountsAgent(pod) || c.Name != prepareContainer {
		return false
	}
	ended := c.State.Terminated
	if waitsFor(c) == crashLoop {
		ended = c.LastTerminationState.Terminated
	}
	return slices.Contains(pullReasons, waitsFor(c)) || cannotStart(c) ||
		ended != nil && (slices.Contains(cannotRun, ended.Reason) || ended.Reason == "Error" && ended.Message == "")
}

// hasFinished reports whether the container's command has completed. After that, the container restarts once more and idles, and
// hasFinished stays true. The exit code is ignored, because an idle container repeats the message even if it is killed.
func hasFinished(_ *corev1.Pod, c corev1.ContainerStatus) bool {
	return endedWith(c, func(t *corev1.ContainerStateTerminated) bool { return t.Message == finishedMessage })
}

// finalFailure returns the failed run after which the agent in the pod no longer retries the command, or nil. After that run, the container
// starts once more and idles, so that the kubelet keeps the run's log.
func finalFailure(c corev1.ContainerStatus) *corev1.ContainerStateTerminated {
	for _, run := range []*corev1.ContainerStateTerminated{c.State.Terminated, c.LastTerminationState.Terminated} {
		if run != nil && run.ExitCode != 0 && run.Message == exhaustedMessage {
			return run
		}
	}
	return nil
}

func findsVolumes(_ *corev1.Pod, c corev1.ContainerStatus) bool {
	var report struct {
		Missing []string `json:"missingVolumes"`
	}
	ended := cmp.Or(c.State.Terminated, c.LastTerminationState.Terminated)
	checksVolumes := c.Name == prepareContainer || c.Name == names.ServiceContainer
	return checksVolumes && ended != nil && json.Unmarshal([]byte(ended.Message), &report) == nil && len(report.Missing) > 0
}
