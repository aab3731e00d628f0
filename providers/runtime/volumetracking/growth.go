package volumetracking

import (
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// LastChange returns when the status of a PersistentVolumeClaim last changed. Kubernetes does not record the end of an expansion otherwise.
func LastChange(c *corev1.PersistentVolumeClaim) (last time.Time) {
	for _, write := range c.ManagedFields {
		if write.Subresource == "status" && write.Time != nil && write.Time.After(last) {
			last = write.Time.Time
		}
	}
	return last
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
