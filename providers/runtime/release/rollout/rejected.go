package rollout

import (
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
)

// missingPodsRecheck is the requeue delay for a StatefulSet that creates no pods. The requeue is needed because a rejected pod causes no
// watch event.
const missingPodsRecheck = 5 * time.Second

// setsMissingPods returns the StatefulSets that have too few pods although all their existing pods are ready.
func (w Workloads) setsMissingPods() []appsv1.StatefulSet {
	var out []appsv1.StatefulSet
	for _, s := range w.statefulSets {
		if s.Spec.Replicas != nil && s.Status.Replicas < *s.Spec.Replicas && s.Status.ReadyReplicas == s.Status.Replicas {
			out = append(out, s)
		}
	}
	return out
}

// findRejection searches events for the reason why a StatefulSet creates no pods. Unlike a ReplicaSet, a StatefulSet has no condition that
// reports the reason.
func (w Workloads) findRejection(r Progress, since time.Time, read EventReader) (Progress, error) {
	for _, s := range w.setsMissingPods() {
		events, err := read(s.UID)
		if err != nil {
			return r, err
		}
		if message := latestRejection(events, since); message != "" {
			return rejectedPod(message), nil
		}
		r.Recheck = missingPodsRecheck
	}
	return r, nil
}

// latestRejection returns the latest FailedCreate message since the given time, or "".
func latestRejection(events []corev1.Event, since time.Time) string {
	message, latest := "", since
	for _, e := range events {
		if at := e.LastTimestamp.Time; e.Reason == "FailedCreate" && !at.Before(latest) {
			message, latest = e.Message, at
		}
	}
	// Keep only the cause. The Release's condition supplies the context.
	if _, cause, ok := strings.Cut(message, " failed error: "); ok {
		message = cause
	}
	return message
}

// MissingPods reports whether a StatefulSet creates no pods. Use [Workloads.Explain] to find the reason.
func (w Workloads) MissingPods() bool { return len(w.setsMissingPods()) > 0 }
