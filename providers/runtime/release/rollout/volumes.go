package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// VolumesQuiet is how long a pod may wait for its volumes before events are read to find the cause.
const VolumesQuiet = 20 * time.Second

// lostDiskGuide is the section of the manual that explains how to replace an environment whose disk is lost.
const lostDiskGuide = "docs/reference/volumes.md#a-volume-cannot-be-mounted"

// ExplainVolumes reports a volume that cannot be provisioned, attached or mounted, which only events show. It changes only the message and
// does not mark the rollout as failing, because Kubernetes retries, often successfully.
func (w Workloads) ExplainVolumes(r Progress, claims []corev1.PersistentVolumeClaim, now time.Time, read EventReader) (Progress, error) {
	waits := r.Reason == steading.ReasonRollingOut || r.Reason == steading.ReasonUnschedulable || r.Reason == steading.ReasonVolumeUnbound
	if r.Done || r.Missing || !waits {
		return r, nil
	}
	for _, pod := range w.upcoming() {
		if why, err := VolumeProblem(pod, claims, now, read); why != "" || err != nil {
			r.Message = cmp.Or(why, r.Message)
			return r, err
		}
	}
	return r, nil
}

// VolumeProblem returns why a volume of a pod that has been waiting cannot be provisioned, attached or mounted, or "".
func VolumeProblem(pod corev1.Pod, claims []corev1.PersistentVolumeClaim, now time.Time, read EventReader) (string, error) {
	if !awaitsSandbox(pod) || now.Sub(pod.CreationTimestamp.Time) < VolumesQuiet {
		return "", nil
	}
	for _, c := range claims {
		if c.Status.Phase != corev1.ClaimPending || !mounts(pod, c.Name) {
			continue
		}
		if why, err := lastEvent(&c, read, "ProvisioningFailed"); why != "" || err != nil {
			return fmt.Sprintf("volume %s of size %s cannot be provisioned: %s", c.Name, c.Spec.Resources.Requests.Storage(), why), err
		}
	}
	if pod.Spec.NodeName == "" {
		return "", nil
	}
	why, err := lastEvent(&pod, read, "FailedAttachVolume", "FailedMount")
	if why == "" {
		return "", err
	}
	return mountFailure(why, pod.Spec.NodeName, claims), err
}

// awaitsSandbox reports whether a pod has no sandbox, which the kubelet creates after it has mounted the pod's volumes. A pod that has lost
// its sandbox in a reboot keeps the phase Running.
func awaitsSandbox(pod corev1.Pod) bool {
	for _, c := range pod.Status.Conditions {
		if c.Type == corev1.PodReadyToStartContainers {
			return c.Status != corev1.ConditionTrue
		}
	}
	return pod.Status.Phase == corev1.PodPending
}

// mountFailure returns the message for an event about a volume. The event names only the PersistentVolume, which means nothing to a user.
func mountFailure(event, node string, claims []corev1.PersistentVolumeClaim) string {
	for _, c := range claims {
		if c.Spec.VolumeName != "" && strings.Contains(event, strconv.Quote(c.Spec.VolumeName)) {
			return fmt.Sprintf("volume %s cannot be mounted on node %s: %.400s. If this persists, ask an operator to reattach the disk. If the disk is lost, see %s",
				c.Name, node, event, lostDiskGuide)
		}
	}
	return "waiting for a volume: " + event
}

// mounts reports whether a pod mounts the named PersistentVolumeClaim. It always returns true for a cached pod, whose spec has no volumes.
func mounts(pod corev1.Pod, claim string) bool {
	return len(pod.Spec.Volumes) == 0 || slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool {
		return v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ClaimName == claim
	})
}

// lastEvent returns the message of the newest event that has one of the reasons, or "".
func lastEvent(of metav1.Object, read EventReader, reasons ...string) (string, error) {
	events, err := read(of.GetUID())
	events = slices.DeleteFunc(slices.Clone(events), func(e corev1.Event) bool { return !slices.Contains(reasons, e.Reason) })
	if len(events) == 0 {
		return "", err
	}
	return slices.MaxFunc(events, func(a, b corev1.Event) int { return a.LastTimestamp.Compare(b.LastTimestamp.Time) }).Message, err
}
