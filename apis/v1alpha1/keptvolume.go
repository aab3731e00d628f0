package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
)

// A KeptVolume is a volume claim that a removed component has left, or that was removed from spec.volumes.
type KeptVolume struct {
	// Name of the volume claim.
	Name string `json:"name"`
	// Component that had it. Empty: it was one of spec.volumes.
	Component string `json:"component"`
	// Size that it requests.
	Size resource.Quantity `json:"size"`
	// UID of the volume claim. The Environment's annotation steading.dev/purge-volumes deletes the volumes whose UIDs it lists.
	UID types.UID `json:"uid"`
}
