package v1alpha1

import (
	"k8s.io/apimachinery/pkg/api/resource"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A ServicesRequest is the part of a claim's services and volumes that admission evaluates.
type ServicesRequest struct {
	// Services in the claim's order.
	// +optional
	// +listType=atomic
	Services []ServiceRequest `json:"services,omitempty"`
	// Storage is the sum of the volumes' sizes.
	Storage resource.Quantity `json:"storage"`
	// VolumeSizes are the sizes of the individual volumes, which add up to storage. The minVolumeSize of a class may raise each size.
	// +optional
	// +listType=atomic
	VolumeSizes []steading.Bytes `json:"volumeSizes,omitempty"`
	// Alone is true if the environment has no runtime.
	// +optional
	Alone bool `json:"alone,omitempty"`
	// Clones is true if the claim has a repository. Without a runtime, a small pod maintains the clone.
	// +optional
	Clones bool `json:"clones,omitempty"`
	// RuntimeLinked is true if the runtime's pod has the container that maintains host aliases and local ports.
	// +optional
	RuntimeLinked bool `json:"runtimeLinked,omitempty"`
	// Problem explains why the services cannot be deployed as specified.
	// +optional
	Problem string `json:"problem,omitempty"`
}

// A ServiceRequest is the part of a service that admission evaluates.
type ServiceRequest struct {
	// Name of the service.
	Name string `json:"name"`
	// Image that the service runs. It is empty for the pod that receives the files of a synced volume, which runs Steading's agent.
	Image string `json:"image"`
	// Share is the service's weight when the environment's spec.size is divided among its containers.
	Share steading.ServiceShare `json:"share"`
	// CPU that the service requests. If it is absent, the field share determines the amount.
	// +optional
	CPU *resource.Quantity `json:"cpu,omitempty"`
	// Memory that the service requests. If it is absent, the field share determines the amount.
	// +optional
	Memory *resource.Quantity `json:"memory,omitempty"`
	// ExtendedResources that the service requests.
	// +optional
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the type comparable.
	// Linked is true if the service's pod has the container that maintains host aliases and local ports.
	// +optional
	Linked bool `json:"linked,omitempty"`
	// Forwards is true if that container forwards local ports, so that the service's connections pass through it.
	// +optional
	Forwards bool `json:"forwards,omitempty"`
}

// LinkLimits returns the limits of the container that maintains host aliases and local ports. In a service's pod,
// [GrantedService.LinkCPU] replaces the CPU limit.
func LinkLimits() steading.Resources { return *steading.MustResources("100m", "48Mi", "0") }

// A GrantedService holds the CPU and memory that a service was granted from the environment's spec.size.
type GrantedService struct {
	// Name of the service.
	Name string `json:"name"`
	// CPU limit of its container.
	CPU resource.Quantity `json:"cpu"`
	// Memory limit of its container.
	Memory resource.Quantity `json:"memory"`
	// LinkCPU is the CPU limit of the container that maintains the pod's host aliases and local ports. Absent if the pod has no such
	// container. Also absent if the limit is 100m, because the container forwards local ports or the grant was made before v0.7.0.
	// +optional
	LinkCPU *resource.Quantity `json:"linkCPU,omitempty"`
	// Asked identifies the share, CPU and memory that the service requested. While this request and the environment's spec.size are
	// unchanged, the service keeps its granted limits, provided that they still fit.
	// +optional
	Asked string `json:"asked,omitempty"`
}

// A Stack is the services and volumes that are deployed in the runtime's release.
type Stack struct {
	// Services as specified in the claim.
	// +optional
	Services []steading.Service `json:"services,omitempty"`
	// Volumes as specified in the claim.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Volumes []steading.Volume `json:"volumes,omitempty"`
	// Shares are the CPU and memory that each service was granted from the environment's spec.size.
	// +optional
	// +listType=atomic
	Shares []GrantedService `json:"shares,omitempty"`
	// Alone is true if the environment has no runtime.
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
