package volumetracking

import (
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// LastChange returns when the status of a PersistentVolumeClaim last changed for another reason than its use by pods. Kubernetes does not
// record the end of an expansion otherwise.
func LastChange(c *corev1.PersistentVolumeClaim) (last time.Time) {
	for _, write := range c.ManagedFields {
		if write.Subresource == "status" && write.Time != nil && write.Time.After(last) && !recordsUse(c, write) {
			last = write.Time.Time
		}
	}
	return last
}

// conditionDelay is how long a controller on a busy cluster may take to write a condition.
const conditionDelay = 15 * time.Second

// recordsUse reports whether a manager's last write has set the condition Unused, which newer clusters change whenever a volume's only pod is
// replaced. The manager's name does not show that, because all components of k3s share one name.
func recordsUse(c *corev1.PersistentVolumeClaim, write metav1.ManagedFieldsEntry) bool {
	const unused = corev1.PersistentVolumeClaimUnused
	if write.FieldsV1 == nil || !strings.Contains(write.FieldsV1.GetRawString(), string(unused)) {
		return false
	}
	return slices.ContainsFunc(c.Status.Conditions, func(condition corev1.PersistentVolumeClaimCondition) bool {
		return condition.Type == unused && write.Time.Sub(condition.LastTransitionTime.Time) <= conditionDelay
	})
}

// notGrown returns the reason why a volume is smaller than its PersistentVolumeClaim requests, or nil. The two can differ because the
// request changes immediately, but the capacity changes only after the storage has been resized.
func notGrown(c *corev1.PersistentVolumeClaim) *v1alpha1.Verdict {
	has, wants := c.Status.Capacity.Storage(), c.Spec.Resources.Requests.Storage()
	if has.IsZero() || has.Cmp(*wants) >= 0 {
		return nil
	}
	v := &v1alpha1.Verdict{Reason: string(steading.ReasonResizing), Message: fmt.Sprintf("has %s, and is waiting to be expanded to %s", has, wants)}
	for _, condition := range c.Status.Conditions {
		if condition.Status != corev1.ConditionTrue {
			continue
		}
		switch condition.Type {
		case corev1.PersistentVolumeClaimControllerResizeError, corev1.PersistentVolumeClaimNodeResizeError:
			message := fmt.Sprintf("has %s, and could not be expanded to %s: %.300s", has, wants, framework.CleanMessage(condition.Message))
			return &v1alpha1.Verdict{Reason: string(steading.ReasonResizeFailed), Message: message}
		case corev1.PersistentVolumeClaimFileSystemResizePending:
			// The kubelet expands a mounted volume at its next sync of the pod, and any other volume at its next mount.
			v.Message = fmt.Sprintf("has %s, and is waiting for the node to expand its file system to %s, which happens only while it is mounted", has, wants)
		default:
		}
	}
	return v
}
