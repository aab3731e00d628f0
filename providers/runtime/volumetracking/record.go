// Package volumetracking tracks which PersistentVolumeClaims hold a Release's data, and detects when they are deleted or replaced. It does
// no I/O.
//
// A volume is identified by the UID of its PersistentVolumeClaim. Helm and StatefulSets recreate a deleted PersistentVolumeClaim under the
// same name, and only the UID shows that the new volume is empty. The record in the Release's status retains the old UID until a restore
// has populated the new volume, or the loss is accepted.
package volumetracking

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// maxRecorded limits the number of volumes in a Release's status. A backup has the same limit.
const maxRecorded = 64

// Observed holds the current state that a VolumeRecord is compared with.
type Observed struct {
	// Claims holds the Release's PersistentVolumeClaims. It is empty if the namespace is gone.
	Claims []corev1.PersistentVolumeClaim
	// Unwanted names the recorded volumes that the Release no longer deploys. Their deletion does not count as a loss.
	Unwanted []string
	// AcceptLoss is the ID of a loss that the user has accepted. If it equals the record's Loss, the volumes that are not intact are
	// dropped from the record.
	AcceptLoss string
	// Faults holds the measured volumes by UID. A nil entry is a healthy volume. A volume without an entry keeps its recorded fault.
	Faults map[types.UID]*v1alpha1.VolumeFault
}

// Evaluate returns the updated record, without modifying the previous record. A nil record has no volumes.
//
// A PersistentVolumeClaim is added to the record once it is bound, because it has no data before that. The first record therefore adopts
// the existing PersistentVolumeClaims, and has no loss.
func Evaluate(before *v1alpha1.VolumeRecord, o Observed) *v1alpha1.VolumeRecord {
	now := &v1alpha1.VolumeRecord{}
	if before != nil {
		now.Claims = follow(before.Claims, o)
	}
	now.Loss = lossOf(now.Claims)
	// Accept a loss only after all deletions have finished: no replacement can be created while the old PersistentVolumeClaim is still
	// being deleted.
	if now.Loss != "" && now.Loss == o.AcceptLoss && len(now.Deleting()) == 0 {
		now = &v1alpha1.VolumeRecord{Claims: now.With("")}
	}
	now.Claims = adopt(now.Claims, o.Claims)
	if len(now.Claims) == 0 {
		return nil
	}
	return now
}

// follow sets the Fate of each recorded volume, and omits those that were restored or deliberately removed.
func follow(recorded []v1alpha1.RecordedVolume, o Observed) (all []v1alpha1.RecordedVolume) {
	for _, v := range recorded {
		fault := v.Fault
		v.Fate, v.NotGrown, v.Fault = "", nil, nil
		switch c := named(o.Claims, v.Name); {
		case c == nil:
			v.Fate = v1alpha1.VolumeGone
		case c.UID == v.UID && c.DeletionTimestamp != nil:
			v.Fate = v1alpha1.VolumeDeleting
		case c.UID == v.UID:
			v.NotGrown = notGrown(c)
			v.Fault = faultOf(c, fault, o.Faults)
		case c.Annotations[names.AnnotationReplaces] == string(v.UID) && c.DeletionTimestamp == nil:
			continue
		default:
			v.Fate = v1alpha1.VolumeReplaced
		}
		if v.Fate == "" || !slices.Contains(o.Unwanted, v.Name) {
			all = append(all, v)
		}
	}
	return all
}

// faultOf returns the current fault of an intact volume. A fault ends when the volume grows, without waiting for the next measurement.
func faultOf(c *corev1.PersistentVolumeClaim, fault *v1alpha1.VolumeFault, measured map[types.UID]*v1alpha1.VolumeFault) *v1alpha1.VolumeFault {
	if now, known := measured[c.UID]; known {
		fault = now
	}
	if fault == nil || c.Status.Capacity.Storage().Cmp(fault.Capacity) > 0 {
		return nil
	}
	return fault.DeepCopy()
}

// lossOf returns an ID for the set of volumes that are not intact. The ID does not change when the Fate of those volumes changes, and is
// never reused for a later loss.
func lossOf(recorded []v1alpha1.RecordedVolume) string {
	var uids []string
	for _, v := range recorded {
		if v.Fate != "" {
			uids = append(uids, string(v.UID))
		}
	}
	if len(uids) == 0 {
		return ""
	}
	sum := sha256.Sum256([]byte(strings.Join(uids, " ")))
	return "lost-" + hex.EncodeToString(sum[:4])
}

// adopt adds to the record the PersistentVolumeClaims that may contain data and whose names are not recorded yet.
func adopt(recorded []v1alpha1.RecordedVolume, claims []corev1.PersistentVolumeClaim) []v1alpha1.RecordedVolume {
	for i := range claims {
		c := &claims[i]
		known := slices.ContainsFunc(recorded, func(v v1alpha1.RecordedVolume) bool { return v.Name == c.Name })
		if !known && c.Status.Phase == corev1.ClaimBound && c.DeletionTimestamp == nil && len(recorded) < maxRecorded {
			recorded = append(recorded, v1alpha1.RecordedVolume{Name: c.Name, UID: c.UID, NotGrown: notGrown(c)})
		}
	}
	slices.SortFunc(recorded, func(a, b v1alpha1.RecordedVolume) int { return strings.Compare(a.Name, b.Name) })
	return recorded
}

func named(claims []corev1.PersistentVolumeClaim, name string) *corev1.PersistentVolumeClaim {
	if i := slices.IndexFunc(claims, func(c corev1.PersistentVolumeClaim) bool { return c.Name == name }); i >= 0 {
		return &claims[i]
	}
	return nil
}
