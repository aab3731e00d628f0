package v1alpha1

// TenantClasses says which of the operator's classes a tenant's environments may have.
type TenantClasses struct {
	// Allowed are the classes that spec.class of an Environment may name. Removing one stops nothing, but an environment that names it
	// gets no new version or size.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Allowed []string `json:"allowed,omitempty"`

	// Default is the class of an environment on a cluster that names none. It is allowed without being listed. An existing environment
	// takes a change up when it next stops. Default: none, and such an environment has no class.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Default string `json:"default,omitempty"`
}

// An OfferedClass is a class that a tenant's environments may have.
type OfferedClass struct {
	// Name to write in spec.class of an Environment.
	Name string `json:"name"`
	// Description that the operator gave the class.
	// +optional
	Description string `json:"description,omitempty"`
	// ExtendedResources that each environment of the class has.
	// +optional
	ExtendedResources map[string]int64 `json:"extendedResources,omitempty"`
}

// ExtendedUsage is a tenant's usage of one extended resource.
type ExtendedUsage struct {
	// Name of the resource: nvidia.com/gpu.
	Name string `json:"name"`

	UsageOf `json:",inline"`
}
