package volumehealth

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/agent/termination"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/diskspace"
)

const (
	// A shortage begins at beginPercent. It ends only below endPercent, so that usage near the threshold causes no repeated status writes.
	beginPercent, endPercent = 90, 85
	// A volume is full with less than fullBytes left, because ext4 rejects writes before it has used its last blocks. The volume stays full
	// down to stillFullPercent, because a program that retries a write deletes its partial file each time.
	fullBytes, stillFullPercent = 1 << 20, 95
)

// classify returns the reason for a file system's fault, or "". before is the previous result.
func classify(u diskspace.Usage, before xpv2.ConditionReason) xpv2.ConditionReason {
	threshold := float64(beginPercent)
	if before != "" {
		threshold = endPercent
	}
	used := percent(u.UsedBytes(), u.UsedBytes()+u.FreeBytes)
	switch {
	case u.ReadOnly:
		return steading.ReasonVolumeReadOnly
	case u.Bytes > 0 && u.FreeBytes < fullBytes, before == steading.ReasonVolumeFull && used >= stillFullPercent:
		return steading.ReasonVolumeFull
	case percent(u.UsedInodes(), u.Inodes) >= beginPercent,
		before == steading.ReasonVolumeOutOfInodes && percent(u.UsedInodes(), u.Inodes) >= endPercent:
		return steading.ReasonVolumeOutOfInodes
	case used >= threshold:
		return steading.ReasonVolumeNearlyFull
	default:
		return ""
	}
}

func percent(part, whole int64) float64 {
	if whole <= 0 {
		return 0
	}
	return 100 * float64(part) / float64(whole)
}

// crashReasons maps the states in a termination message to the reasons of faults.
var crashReasons = map[termination.VolumeState]xpv2.ConditionReason{
	termination.Full: steading.ReasonVolumeFull, termination.OutOfInodes: steading.ReasonVolumeOutOfInodes, termination.ReadOnly: steading.ReasonVolumeReadOnly,
}

// isDirectory reports whether a file system is too large to belong to one volume. A volume's own file system is smaller than its capacity,
// or than its request during an expansion. The margin allows for storage that rounds a size up without reporting it.
func isDirectory(fileSystemBytes int64, c *corev1.PersistentVolumeClaim) bool {
	size := max(c.Status.Capacity.Storage().Value(), c.Spec.Resources.Requests.Storage().Value())
	return fileSystemBytes > size+size/4
}
