package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// A LabelImage runs the jobs of a label in a container.
type LabelImage struct {
	// Label is one of the pool's labels.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	Label string `json:"label"`

	// Image that the job's steps run in, unless the workflow specifies an image in the job's container key.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('://|[[:space:],?]')",message="write an image as host/path:tag or host/path@sha256:..., without docker://, https:// or spaces"
	Image string `json:"image"`
}

// RunnerCache is a server for actions/cache that outlives the runners.
type RunnerCache struct {
	// Size of the cache's volume, such as 20Gi. Once the volume is full, jobs cannot save entries until old ones expire. A change empties
	// the cache.
	// +kubebuilder:validation:XValidation:rule="string(self).matches('^[1-9][0-9]{0,5}([.][0-9]{1,3})?[MGT]i?$')",message="write the size in Mi, Gi or Ti, such as 20Gi"
	Size resource.Quantity `json:"size"`
}

// RunnerDocker is a docker daemon that serves one job.
type RunnerDocker struct {
	// Image with dockerd, docker and a shell. Default docker.io/library/docker:28.1.1-dind.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('://|[[:space:]]')",message="write an image as host/path:tag or host/path@sha256:..., without docker://, https:// or spaces"
	Image string `json:"image,omitempty"`

	// Args are additional arguments of dockerd, such as --registry-mirror=https://mirror.example.com. Default: none.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=512
	Args []string `json:"args,omitempty"`

	// Resources that the daemon's container requests and is limited to. Default: those of the namespace's LimitRange, if any.
	// +optional
	Resources *RunnerResources `json:"resources,omitempty"`
}
