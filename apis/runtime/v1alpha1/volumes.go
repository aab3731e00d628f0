package v1alpha1

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// A VolumeRecord lists the volume claims that contain a Release's data. It is stored on the control plane, so it outlives their namespace.
type VolumeRecord struct {
	// Claims, sorted by name.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Claims []RecordedVolume `json:"claims"`
	// Loss identifies the volumes that are not intact. Set acceptLoss to this value to accept the loss of their data. Absent if all are
	// intact.
	// +optional
	Loss string `json:"loss,omitempty"`
}

// A RecordedVolume is one volume claim.
type RecordedVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// UID of the volume claim that contains the data. It does not change if another volume claim takes the same name.
	UID types.UID `json:"uid"`
	// Fate describes what happened to that volume claim. Absent if it is intact.
	// +optional
	Fate VolumeFate `json:"fate,omitempty"`
	// NotGrown explains why the volume is smaller than its claim requests. Absent if it has the requested size.
	// +optional
	NotGrown *Verdict `json:"notGrown,omitempty"`
}

// A VolumeFate describes what happened to a volume claim that was deleted without Steading's intent.
// +kubebuilder:validation:Enum=Deleting;Gone;Replaced
type VolumeFate string

// Fates of a volume.
const (
	// VolumeDeleting means that the volume keeps its data until the last pod that mounts it terminates. No new pod can mount it.
	VolumeDeleting VolumeFate = "Deleting"
	// VolumeGone means that the volume claim no longer exists.
	VolumeGone VolumeFate = "Gone"
	// VolumeReplaced means that another volume claim has the same name, and that no restore has filled it.
	VolumeReplaced VolumeFate = "Replaced"
)

// With returns the volumes that have one of the fates. The record may be nil.
func (r *VolumeRecord) With(fates ...VolumeFate) []RecordedVolume {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Claims), func(v RecordedVolume) bool { return !slices.Contains(fates, v.Fate) })
}

// Deleting returns the volumes whose data will be lost when their pods terminate.
func (r *VolumeRecord) Deleting() []RecordedVolume { return r.With(VolumeDeleting) }

// Lost returns the volumes whose data is gone.
func (r *VolumeRecord) Lost() []RecordedVolume { return r.With(VolumeGone, VolumeReplaced) }

// GetLoss returns Loss. The record may be nil.
func (r *VolumeRecord) GetLoss() string {
	if r == nil {
		return ""
	}
	return r.Loss
}
