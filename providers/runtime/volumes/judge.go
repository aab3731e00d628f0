// Package volumes knows which volume claims hold a Release's data, and what has become of them. It does no I/O.
//
// A volume's identity is the UID of its claim. Helm and StatefulSets make a deleted claim again under the same name, and only the UID
// shows that the new one is empty. The record keeps the old UID until a restore has filled the new claim, or the loss is accepted.
package volumes

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// maxRecorded bounds a Release's status. A backup takes no more volumes either.
const maxRecorded = 64

// Observed is what a record is compared with.
type Observed struct {
	// Claims are the Release's volume claims. A namespace that is gone has none.
	Claims []corev1.PersistentVolumeClaim
	// Unwanted names the recorded volumes that the Release no longer deploys. Their end is no loss.
	Unwanted []string
	// AcceptLoss gives up the volumes that are not intact, if it equals the record's Loss.
	AcceptLoss string
}

// Judge returns the record that follows from an earlier one, which it does not change. Nil is the record without volumes.
//
// A claim enters the record once it is bound, since it has no data before. So a first record adopts what exists, and has no loss.
func Judge(before *v1alpha1.VolumeRecord, o Observed) *v1alpha1.VolumeRecord {
	now := &v1alpha1.VolumeRecord{}
	if before != nil {
		now.Claims = follow(before.Claims, o)
	}
	now.Loss = lossOf(now.Claims)
	// No successor can be made while the old claim is still being deleted.
	if now.Loss != "" && now.Loss == o.AcceptLoss && len(now.Deleting()) == 0 {
		now = &v1alpha1.VolumeRecord{Claims: now.With("")}
	}
	now.Claims = adopt(now.Claims, o.Claims)
	if len(now.Claims) == 0 {
		return nil
	}
	return now
}

// follow gives each recorded volume its fate, and leaves out those that were restored or have ended on purpose.
func follow(recorded []v1alpha1.RecordedVolume, o Observed) (all []v1alpha1.RecordedVolume) {
	for _, v := range recorded {
		v.Fate, v.NotGrown = "", nil
		switch c := named(o.Claims, v.Name); {
		case c == nil:
			v.Fate = v1alpha1.VolumeGone
		case c.UID == v.UID && c.DeletionTimestamp != nil:
			v.Fate = v1alpha1.VolumeDeleting
		case c.UID == v.UID:
			v.NotGrown = notGrown(c)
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

// lossOf identifies the volumes that are not intact. The value stays while their fates change, and no later loss has it again.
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

// adopt adds the claims that may have data and whose names are new.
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
