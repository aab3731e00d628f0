package bundle

import (
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// SafetyAnnotation marks the manifest of a safety copy.
const SafetyAnnotation = "safety"

// A Defect describes a data store, such as a volume or database, that is missing from a bundle but should have been included.
type Defect struct {
	Omission
	// Partial is true if the store's data is missing. Otherwise the bundle has the files of a broken database in place of its dump.
	Partial bool
}

func (d Defect) String() string { return "it has no " + d.Name + ": " + d.Message }

// Defect returns the most severe defect, or nil. Data that backups never include does not count as a defect.
func (m Manifest) Defect() (worst *Defect) {
	for _, o := range m.NotIncluded {
		broken := o.Reason == string(steading.ReasonServerBroken)
		switch {
		case o.OfMissingVolume(), o.DataMissing:
			return &Defect{Omission: o, Partial: true}
		case o.Reason == string(steading.ReasonRestoreUnfinished):
			worst = &Defect{Omission: o, Partial: true}
		case broken && worst == nil:
			worst = &Defect{Omission: o}
		}
	}
	return worst
}

// OfMissingVolume reports whether the omission is a volume that was lost, or was being deleted.
func (o Omission) OfMissingVolume() bool {
	return o.Reason == string(steading.ReasonVolumeLost) || o.Reason == string(steading.ReasonVolumeDeleting)
}

// MoveAnnotation marks the manifest of a move's backup. It lists the volumes that no workload mounted, as JSON.
const MoveAnnotation = "move"

// IsSafetyCopy reports whether a restore created the bundle before it replaced the data.
func (m Manifest) IsSafetyCopy() bool { return m.Annotations[SafetyAnnotation] != "" }
