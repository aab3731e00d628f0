package v1alpha1

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

// A RetainedVolume describes a PersistentVolumeClaim that no chart may declare any longer, so that a restore can create it again.
type RetainedVolume struct {
	// Name of the PersistentVolumeClaim.
	Name string `json:"name"`
	// Component that the volume belonged to. Absent for an entry of spec.volumes.
	// +optional
	Component string `json:"component,omitempty"`
	// Volume is the name that the entry of spec.volumes had. Absent for a component's volume.
	// +optional
	Volume string `json:"volume,omitempty"`
	// Unused is true if the component is still installed.
	// +optional
	Unused bool `json:"unused,omitempty"`
	// Size that the PersistentVolumeClaim requests.
	Size resource.Quantity `json:"size"`
	// AccessModes of the PersistentVolumeClaim.
	// +listType=atomic
	// +optional
	AccessModes []corev1.PersistentVolumeAccessMode `json:"accessModes,omitempty"`
}
