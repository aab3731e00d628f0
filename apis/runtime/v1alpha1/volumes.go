package v1alpha1

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
)

// A VolumeRecord lists the PersistentVolumeClaims that contain a Release's data. The record is stored on the control plane, so it outlives
// the environment's namespace.
type VolumeRecord struct {
	// Claims lists the PersistentVolumeClaims, sorted by name.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	Claims []RecordedVolume `json:"claims"`
	// Loss identifies the volumes that are not intact. Set spec.forProvider.acceptLoss to this value to accept the loss of their data.
	// Absent if all volumes are intact.
	// +optional
	Loss string `json:"loss,omitempty"`
}

// A RecordedVolume is one volume claim.
type RecordedVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// UID of the PersistentVolumeClaim that contains the data. It does not change if another PersistentVolumeClaim takes the same name.
	UID types.UID `json:"uid"`
	// Fate describes what happened to the PersistentVolumeClaim with this uid. Absent if it is intact.
	// +optional
	Fate VolumeFate `json:"fate,omitempty"`
	// NotGrown explains why the volume is smaller than its PersistentVolumeClaim requests. Absent if it has the requested size.
	// +optional
	NotGrown *Verdict `json:"notGrown,omitempty"`
	// Fault is the last measured problem of the volume's file system. It changes only when a threshold is crossed.
	// +optional
	Fault *VolumeFault `json:"fault,omitempty"`
}

// A VolumeFault is a shortage or a failure of a volume's file system.
type VolumeFault struct {
	// Reason is one of the reasons of the condition VolumesHealthy.
	Reason string `json:"reason"`
	// Capacity of the volume when the fault was measured. It can exceed the requested size.
	Capacity resource.Quantity `json:"capacity"`
}

// A VolumeFate describes what happened to a PersistentVolumeClaim that was deleted unexpectedly.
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
