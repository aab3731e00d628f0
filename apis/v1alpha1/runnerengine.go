package v1alpha1

import "k8s.io/apimachinery/pkg/api/resource"

// RunnerEngine runs each job in a container on a node of an EngineGroup. The container has a network of its own, and no
// privileges, files or sockets of its host.
type RunnerEngine struct {
	// Group is the EngineGroup whose nodes run the jobs. An operator must list the pool's spec.jobNamespace in spec.forProvider.openTo of
	// the EngineGroup.
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$`
	Group string `json:"group"`

	// Image that the job's steps run in, as the image's own user.
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('://|[[:space:]]')",message="write an image as host/path:tag or host/path@sha256:..., without docker://, https:// or spaces"
	Image string `json:"image"`

	// RunnerImage is the image from which the runner's binary is copied into the container, as for pods. Specify it by digest. Default: the
	// image in the operator's ClusterProviderConfig.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="!self.matches('://|[[:space:]]')",message="write an image as host/path:tag or host/path@sha256:..., without docker://, https:// or spaces"
	RunnerImage string `json:"runnerImage,omitempty"`

	// PullSecretRef names a Secret of type kubernetes.io/dockerconfigjson in spec.jobNamespace. It is used to pull both image and
	// runnerImage. Default: none.
	// +optional
	PullSecretRef *LocalSecretReference `json:"pullSecretRef,omitempty"`

	// Env is added to the image's variables. Do not put secrets here. Default: none.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:XValidation:rule="self.all(v, !has(v.from))",message="a runner's variables cannot use the field 'from', because every job could read the value; store secrets for jobs in Forgejo or Gitea"
	Env []Variable `json:"env,omitempty"`

	// Resources that each runner is limited to, and that are reserved for it on its node.
	Resources RunnerResources `json:"resources"`
}

// RunnerResources are the limits of a runner's container.
type RunnerResources struct {
	// CPU in cores ("2") or millicores ("500m").
	// +kubebuilder:validation:XValidation:rule="string(self).matches('^[0-9.]{1,12}m?$') && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('10m'))",message="write cores or millicores, such as 2 or 500m; the value must be at least 10m"
	CPU resource.Quantity `json:"cpu"`

	// Memory in bytes with a unit ("4Gi").
	// +kubebuilder:validation:XValidation:rule="string(self).matches('^[0-9.]{1,15}([kKMGT]i?)?$') && isQuantity(string(self)) && !quantity(string(self)).isLessThan(quantity('6Mi'))",message="write memory in Mi or Gi, such as 512Mi or 4Gi; the value must be at least 6Mi"
	Memory resource.Quantity `json:"memory"`
}
