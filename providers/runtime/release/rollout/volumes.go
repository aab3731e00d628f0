package rollout

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// volumesQuiet is how long a pod may wait for its volumes before events are read to find the cause.
const volumesQuiet = 20 * time.Second

// ExplainVolumes reports a volume that cannot be provisioned, attached or mounted, which only events show. It changes only the message and
// does not mark the rollout as failing, because Kubernetes retries, often successfully.
func (w Workloads) ExplainVolumes(r Progress, claims []corev1.PersistentVolumeClaim, now time.Time, read EventReader) (Progress, error) {
	if r.Done || r.Missing || r.Reason != steading.ReasonRollingOut && r.Reason != steading.ReasonUnschedulable {
		return r, nil
	}
	for _, pod := range w.upcoming() {
		if pod.Status.Phase != corev1.PodPending || hasSandbox(pod) || now.Sub(pod.CreationTimestamp.Time) < volumesQuiet {
			continue
		}
		for _, c := range claims {
			if c.Status.Phase != corev1.ClaimPending || !mounts(pod, c.Name) {
				continue
			}
			if why, err := lastEvent(&c, read, "ProvisioningFailed"); why != "" || err != nil {
				r.Message = fmt.Sprintf("volume %s of size %s cannot be provisioned: %s", c.Name, c.Spec.Resources.Requests.Storage(), why)
				return r, err
			}
		}
		if pod.Spec.NodeName == "" {
			continue
		}
		if why, err := lastEvent(&pod, read, "FailedAttachVolume", "FailedMount"); why != "" || err != nil {
			r.Message = "waiting for a volume: " + why
			return r, err
		}
	}
	return r, nil
}

// hasSandbox reports whether the pod's sandbox exists, which means that the kubelet has mounted the pod's volumes.
func hasSandbox(pod corev1.Pod) bool {
	return slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool {
		return c.Type == corev1.PodReadyToStartContainers && c.Status == corev1.ConditionTrue
	})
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
