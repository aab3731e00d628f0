package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/termination"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/podstate"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/databases/serverconfig"
	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/runtime/imageconfig"
)

// expansionTimeout is how long a rollout waits for the expansion of a volume before a crash on that volume counts as a failure.
const expansionTimeout = 10 * time.Minute

// A Volume holds the state of a volume that may explain a crash.
type Volume struct {
	// Fault is the reason of the last measured fault, or "".
	Fault xpv2.ConditionReason
	// Expanding is true while the volume is smaller than requested. Expanded is when the current change has enlarged it, or zero.
	Expanding bool
	Expanded  time.Time
}

// FailedVolumeOf returns the volume that rejected writes when a container last exited. It returns false while the container is running.
func FailedVolumeOf(c corev1.ContainerStatus) (termination.FailedVolume, bool) {
	last := c.State.Terminated
	if c.State.Waiting != nil {
		last = c.LastTerminationState.Terminated
	}
	if last == nil {
		return termination.FailedVolume{}, false
	}
	return termination.ParseFailedVolume(last.Message)
}

// volumesOf returns the names of a container's volumes. The last is the home, which holds all its other persistent directories.
func volumesOf(s steading.Service) []string { return append(s.MountedVolumes(), "") }

// volumeAdvice returns the end of a crash's message if one of the container's volumes may be the cause, or "". A command without retries
// has another termination message, so the last measurement is used for it.
func (w Workloads) volumeAdvice(s steading.Service, crash podstate.Verdict) string {
	if crash.State != podstate.Crashing {
		return ""
	}
	if v, found := FailedVolumeOf(crash.Container); found {
		return remedyFor(serverconfig.MountOf(s, v.Path).Volume, v.State == termination.ReadOnly)
	}
	for _, name := range volumesOf(s) {
		if fault := w.Volumes[name].Fault; fault != "" {
			return fmt.Sprintf(". Volume %s %s", cmp.Or(name, "home"), faultStates[fault]) + remedyFor(name, fault == steading.ReasonVolumeReadOnly)
		}
	}
	return ""
}

var faultStates = map[xpv2.ConditionReason]termination.VolumeState{
	steading.ReasonVolumeFull: termination.Full, steading.ReasonVolumeReadOnly: termination.ReadOnly,
	steading.ReasonVolumeNearlyFull: "is nearly full", steading.ReasonVolumeOutOfInodes: "has used nearly all its inodes",
}

func remedyFor(volume string, readOnly bool) string {
	if readOnly {
		return ". Restart the whole environment, which mounts the volume again"
	}
	return fmt.Sprintf(". Raise %s, or delete files with kubectl steading run", diskspace.SizeField(volume))
}

// outdatedFiles returns a message if a service has started without the files of its image, or "".
func outdatedFiles(pod *corev1.Pod) string {
	if report, _ := imageconfig.ReportOf(pod); report.Outdated != "" {
		return fmt.Sprintf("%.1000s: make room on the volume, and restart the service", framework.CleanMessage(report.Outdated))
	}
	return ""
}

// CrashingPods returns the pods with a container that keeps exiting, or that has no retries left.
func (w Workloads) CrashingPods() []corev1.Pod {
	return slices.DeleteFunc(w.upcoming(), func(pod corev1.Pod) bool { return podstate.Judge(&pod).State != podstate.Crashing })
}

// expansionFor combines the expansions of a pod's volumes. It ignores them for a task that failed before the change, which runs again only
// on request.
func (w Workloads) expansionFor(pod corev1.Pod) (all Volume) {
	s := w.runtime
	if i := slices.IndexFunc(w.services, func(s steading.Service) bool { return s.Name == pod.Labels[names.LabelService] }); i >= 0 {
		s = w.services[i]
	}
	if s.Once && pod.CreationTimestamp.Time.Before(w.ChangeBegan) {
		return all
	}
	for _, name := range volumesOf(s) {
		v := w.Volumes[name]
		all.Expanding = all.Expanding || v.Expanding
		if v.Expanded.After(all.Expanded) {
			all.Expanded = v.Expanded
		}
	}
	return all
}

// RetriedPods returns the crashing pods to replace, because they are older than the expansion of one of their volumes. Otherwise the change
// of the size would be rolled back before the kubelet's next attempt, which may be five minutes away.
func (w Workloads) RetriedPods() []corev1.Pod {
	return slices.DeleteFunc(w.CrashingPods(), func(pod corev1.Pod) bool {
		v := w.expansionFor(pod)
		return v.Expanding || v.Expanded.IsZero() || pod.CreationTimestamp.After(v.Expanded)
	})
}

// awaitedExpansion detects a crash that the expansion of a volume may fix.
func (w Workloads) awaitedExpansion(waiting string, now time.Time) (Progress, bool) {
	left := w.ChangeBegan.Add(expansionTimeout).Sub(now)
	switch {
	case left <= 0:
		return Progress{}, false
	case slices.ContainsFunc(w.CrashingPods(), func(pod corev1.Pod) bool { return w.expansionFor(pod).Expanding }):
		return Progress{Reason: steading.ReasonRollingOut, Message: "waiting for the expansion of a volume", Recheck: left}, true
	default:
		return Progress{Reason: steading.ReasonRollingOut, Message: waiting, Recheck: left}, len(w.RetriedPods()) > 0
	}
}
