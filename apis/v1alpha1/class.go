package v1alpha1

// TenantClasses specifies which of the operator's classes a tenant's environments may use.
type TenantClasses struct {
	// Allowed are the classes that spec.class of an Environment may name. Removing a class stops no environment, but an environment that
	// names the removed class can no longer change its spec.version or spec.size.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=64
	// +kubebuilder:validation:items:MaxLength=63
	// +kubebuilder:validation:items:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Allowed []string `json:"allowed,omitempty"`

	// Default is the class of environments on a cluster that name no class. It does not need to be listed in allowed. A change applies to
	// an existing environment when it next stops. Default: none, and such environments have no class.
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
