package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
)

// A KeptVolume is a volume claim that is retained from a removed component, or that was removed from spec.volumes.
type KeptVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// Component that the volume belonged to. Empty if it was an entry of spec.volumes.
	Component string `json:"component"`
	// Size that the volume claim requests.
	Size resource.Quantity `json:"size"`
	// UID of the volume claim. The Environment's annotation steading.dev/purge-volumes deletes the volumes whose UIDs it lists.
	UID types.UID `json:"uid"`
	// InUse is true in an Environment's status until the change that removed the volume from spec.volumes has been deployed. The previous
	// version may still mount the volume, so it is not purged.
	// +optional
	InUse bool `json:"inUse,omitempty"`
}
