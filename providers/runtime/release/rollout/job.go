package rollout

import (
	"time"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// OfJob returns the progress of an unfinished Job, from its pods and its events. An exited container does not count as a failure, because
// the Job retries it.
func OfJob(pods []corev1.Pod, events []corev1.Event, patience time.Duration, now time.Time) Progress {
	const running = "waiting for the Job to finish"
	if message := latestRejection(events, time.Time{}); message != "" {
		return rejectedPod(message)
	}
	w := Workloads{pods: pods, Patience: patience}
	if r, found := w.failedPods(running, now); found {
		r.Failing = r.Reason == steading.ReasonImagePull
		return r
	}
	if r, found := w.unscheduledPods(running, now); found {
		return r
	}
	return Progress{Reason: steading.ReasonRollingOut, Message: running}
}
