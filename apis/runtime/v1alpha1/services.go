package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A ServicesRequest is what admission needs to know of a claim's services and volumes.
type ServicesRequest struct {
	// Services in the claim's order.
	// +optional
	// +listType=atomic
	Services []ServiceRequest `json:"services,omitempty"`
	// Storage is the sum of the volumes' sizes.
	Storage resource.Quantity `json:"storage"`
	// VolumeSizes are the parts of storage, each of which a class may raise.
	// +optional
	// +listType=atomic
	VolumeSizes []steading.Bytes `json:"volumeSizes,omitempty"`
	// Alone is whether the environment has no runtime.
	// +optional
	Alone bool `json:"alone,omitempty"`
	// Clones is whether the claim has a repository. Without a runtime, a small pod keeps the clone.
	// +optional
	Clones bool `json:"clones,omitempty"`
	// RuntimeLinked is whether the runtime's pod has the container that keeps names and local ports.
	// +optional
	RuntimeLinked bool `json:"runtimeLinked,omitempty"`
	// Problem says why the services cannot be deployed as they are written.
	// +optional
	Problem string `json:"problem,omitempty"`
}

// A ServiceRequest is what admission needs to know of a service.
type ServiceRequest struct {
	// Name of the service.
	Name string `json:"name"`
	// Image that it runs. It is empty for the pod of a synced volume, which runs the platform's agent.
	Image string `json:"image"`
	// Share is its weight.
	Share steading.ServiceShare `json:"share"`
	// CPU that it asks for. Absent: by its share.
	// +optional
	CPU *resource.Quantity `json:"cpu,omitempty"`
	// Memory that it asks for. Absent: by its share.
	// +optional
	Memory *resource.Quantity `json:"memory,omitempty"`
	// ExtendedResources that it asks for.
	// +optional
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the type comparable.
	// Linked is whether its pod has the container that keeps names and local ports.
	// +optional
	Linked bool `json:"linked,omitempty"`
}

// LinkLimits are the limits of the container that keeps names and local ports.
func LinkLimits() steading.Resources { return *steading.MustResources("100m", "48Mi", "0") }

// A GrantedService is a service's part of the size.
type GrantedService struct {
	// Name of the service.
	Name string `json:"name"`
	// CPU limit of its container.
	CPU resource.Quantity `json:"cpu"`
	// Memory limit of its container.
	Memory resource.Quantity `json:"memory"`
	// Asked identifies the share and amounts that it asked for. While they and the size stay, it keeps its part if that fits.
	// +optional
	Asked string `json:"asked,omitempty"`
}

// A Stack is the services and volumes that are deployed in the runtime's release.
type Stack struct {
	// Services as the claim has them.
	// +optional
	Services []steading.Service `json:"services,omitempty"`
	// Volumes as the claim has them.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Volumes []steading.Volume `json:"volumes,omitempty"`
	// Shares are the services' parts of the size.
	// +optional
	// +listType=atomic
	Shares []GrantedService `json:"shares,omitempty"`
	// Alone is whether the environment has no runtime.
	// +optional
	Alone bool `json:"alone,omitempty"`
}

// GetServices returns the services that were granted. It is empty for nil.
func (w *GrantedWorkspace) GetServices() []GrantedService {
	if w == nil || w.Services == nil {
		return nil
	}
	return *w.Services
}

// GetStack returns the workspace's services and volumes. It is the zero value for nil.
func (w *Workspace) GetStack() Stack {
	if w == nil || w.Stack == nil {
		return Stack{}
	}
	return *w.Stack
}
