package rollout

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/duration"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/podsecurity"
)

const (
	// DefaultSchedulingTimeout is how long a pod may be unschedulable, unless the operator sets it.
	DefaultSchedulingTimeout = podsecurity.NodeTimeout
	// schedulingQuiet is how long an unschedulable pod goes unreported, since brief waits are common.
	schedulingQuiet = 3 * time.Second
	// volumeQuiet is used instead of schedulingQuiet or the scheduling timeout for a pod that waits for a volume. A new node would not help
	// such a pod.
	volumeQuiet = time.Minute
	// autoscalerAgain is the interval at which the events of an unschedulable pod are read. Events must be polled, because they are not
	// watched.
	autoscalerAgain = 20 * time.Second
)

func scheduling(pod corev1.Pod) corev1.PodCondition {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodScheduled {
			return c
		}
	}
	return corev1.PodCondition{}
}

// unscheduled returns an unschedulable pod, or nil.
func (w Workloads) unscheduled() *corev1.Pod {
	for _, pod := range w.upcoming() {
		if c := scheduling(pod); c.Status == corev1.ConditionFalse && c.Reason == corev1.PodReasonUnschedulable {
			return &pod
		}
	}
	return nil
}

// scheduled returns when the last pod that had to wait for a node was scheduled.
func (w Workloads) scheduled() (last time.Time) {
	for _, pod := range w.upcoming() {
		c := scheduling(pod)
		if at := c.LastTransitionTime.Time; c.Status == corev1.ConditionTrue && at.Sub(pod.CreationTimestamp.Time) > schedulingQuiet && at.After(last) {
			last = at
		}
	}
	return last
}

func (w Workloads) unscheduledPods(waiting string, now time.Time) (Progress, bool) {
	pod := w.unscheduled()
	if pod == nil {
		return Progress{}, false
	}
	c := scheduling(*pod)
	r := Progress{Reason: steading.ReasonUnschedulable, Message: cmp.Or(w.NoNode, "the pod cannot be scheduled: "+preemptionDetails.ReplaceAllString(c.Message, ""))}
	silent, patience := schedulingQuiet, cmp.Or(w.Patience, DefaultSchedulingTimeout)
	switch {
	case isLost(w.previousPod(pod.Labels[names.LabelService]), now):
		r.Message = cmp.Or(w.NoNode, lostMessage)
	case strings.Contains(c.Message, "unbound immediate PersistentVolumeClaims"):
		r.Reason = steading.ReasonVolumeUnbound
		silent, patience = volumeQuiet, 0
	case missingClaim.MatchString(c.Message):
		patience = volumeQuiet
	}
	switch age := now.Sub(c.LastTransitionTime.Time); {
	case age < silent:
		return Progress{Reason: steading.ReasonRollingOut, Message: waiting, Recheck: silent - age}, true
	case age < patience:
		r.Message, r.Recheck = fmt.Sprintf("waiting up to %s, since %s", duration.HumanDuration(patience), r.Message), patience-age
	default:
		r.Failing = true
	}
	if why := Eviction(*pod, w.pods); why != "" {
		r.Message = why + "; " + r.Message
	}
	return r, true
}

// preemptionDetails matches the details about deallocation and preemption that the scheduler appends to the cause.
var preemptionDetails = regexp.MustCompile(` (no new claims to deallocate|preemption: ).*`)

var missingClaim = regexp.MustCompile(`persistentvolumeclaim "[^"]*" not found`)

// checkAutoscaler marks the rollout as failing early if an autoscaler reports that no node type fits the pod. It does not judge by the
// sizes of the existing nodes, because a larger node may be added.
func (w Workloads) checkAutoscaler(r Progress, read EventReader) (Progress, error) {
	pod := w.unscheduled()
	events, err := read(pod.UID)
	r.Recheck = min(r.Recheck, autoscalerAgain)
	isFinal := func(e corev1.Event) bool { return neverFits(e) && !blamesPreviousPod(e, pod) }
	if i := slices.IndexFunc(events, isFinal); i >= 0 && !slices.ContainsFunc(events, nodeComes) {
		r.Failing, r.Message = true, cmp.Or(w.NoNode, "the pod cannot be scheduled, and the autoscaler cannot add a suitable node: "+events[i].Message)
	}
	return r, err
}

// These patterns match events of the cluster autoscaler and Karpenter.
var (
	misfit    = regexp.MustCompile(`Insufficient |didn't match|untolerated taint`)
	temporary = regexp.MustCompile(`reached|backoff|not ready|exceed|offering`)
)

func neverFits(e corev1.Event) bool {
	return !temporary.MatchString(e.Message) &&
		(e.Reason == "NotTriggerScaleUp" && misfit.MatchString(e.Message) || e.Reason == "FailedScheduling" && strings.Contains(e.Message, "no instance type"))
}

// blamesPreviousPod reports whether an autoscaler's event results from the wait for a container's previous pod. The cluster autoscaler
// counts terminating pods, and its event remains after they have exited. The anti-affinity of a component's chart can be permanent.
func blamesPreviousPod(e corev1.Event, pod *corev1.Pod) bool {
	return pod.Labels[names.LabelComponent] == "" && strings.Contains(e.Message, "anti-affinity")
}

func nodeComes(e corev1.Event) bool { return e.Reason == "TriggeredScaleUp" || e.Reason == "Nominated" }
