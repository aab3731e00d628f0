package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
)

// A KeptVolume is a volume claim that is retained after a change has removed it from a component, from spec.volumes or from the runtime.
type KeptVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// Component that the volume belonged to. Empty if it was an entry of spec.volumes, or the docker sidecar's volume.
	Component string `json:"component"`
	// Size that the volume claim requests.
	Size resource.Quantity `json:"size"`
	// UID of the volume claim. The Environment's annotation steading.dev/purge-volumes deletes the volumes whose UIDs it lists.
	UID types.UID `json:"uid"`
	// InUse is true in an Environment's status while an earlier version mounts the volume, or would mount it again if the current change
	// is rolled back. A volume that is in use is not purged.
	// +optional
	InUse bool `json:"inUse,omitempty"`
}
