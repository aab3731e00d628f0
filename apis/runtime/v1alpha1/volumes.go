package v1alpha1

import (
	"slices"

	"k8s.io/apimachinery/pkg/types"
)

// A VolumeRecord has the volume claims that hold a Release's data. It lives on the control plane, so it outlives their namespace.
type VolumeRecord struct {
	// Claims, sorted by name.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Claims []RecordedVolume `json:"claims"`
	// Loss identifies the volumes that are not intact. It is the value of acceptLoss that gives their data up. Absent: all are intact.
	// +optional
	Loss string `json:"loss,omitempty"`
}

// A RecordedVolume is one volume claim.
type RecordedVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// UID of the volume claim that has the data. It stays when another takes its name.
	UID types.UID `json:"uid"`
	// Fate of that volume claim. Absent: it is intact.
	// +optional
	Fate VolumeFate `json:"fate,omitempty"`
	// NotGrown says why the volume is smaller than its claim requests. Absent: it is not.
	// +optional
	NotGrown *Verdict `json:"notGrown,omitempty"`
}

// A VolumeFate is what has become of a volume claim that Steading did not mean to delete.
// +kubebuilder:validation:Enum=Deleting;Gone;Replaced
type VolumeFate string

// Fates of a volume.
const (
	// VolumeDeleting still has its data, until the last pod that mounts it ends. No new pod can mount it.
	VolumeDeleting VolumeFate = "Deleting"
	// VolumeGone has no volume claim.
	VolumeGone VolumeFate = "Gone"
	// VolumeReplaced has another volume claim of the same name, which no restore has filled.
	VolumeReplaced VolumeFate = "Replaced"
)

// With returns the volumes that have one of the fates. The record may be nil.
func (r *VolumeRecord) With(fates ...VolumeFate) []RecordedVolume {
	if r == nil {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.Claims), func(v RecordedVolume) bool { return !slices.Contains(fates, v.Fate) })
}

// Deleting returns the volumes whose data goes with their pods.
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
