package v1alpha1

import "cmp"

// Builds lets kubectl steading up build images in the cluster.
type Builds struct {
	// PushSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with a credential that can push below
	// spec.registry.prefix. It never leaves that namespace. Default: none, for a registry without logins.
	// +optional
	PushSecretRef *LocalSecretReference `json:"pushSecretRef,omitempty"`

	// Size of each builder. Its storage holds the cache. A change restarts the builders that run, and shrinks no cache. Default: 2 CPU,
	// 4Gi memory and 20Gi storage, but no more than quota.perEnvironment.
	// +optional
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="an amount is zero or more and below 1E, in digits and a unit, without sign and exponent: 8, 500m, 20Gi"
	Size *Resources `json:"size,omitempty"`

	// Class says on which nodes builders run. It is one that spec.classes allows. A builder takes a change up when it next stops.
	// Default: the tenant's default class, or none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Class string `json:"class,omitempty"`

	// StopAfterIdle is how long a builder runs on after a build. Default 10m.
	// +optional
	StopAfterIdle Period `json:"stopAfterIdle,omitempty"`
}

// SizeWithin returns the size of a builder in a tenant whose environments may have this much.
func (b *Builds) SizeWithin(perEnvironment Resources) Resources {
	if b.Size != nil {
		return *b.Size
	}
	return MustResources("2", "4Gi", "20Gi").Min(perEnvironment)
}

// IdlePeriod returns stopAfterIdle or its default.
func (b *Builds) IdlePeriod() Period { return cmp.Or(b.StopAfterIdle, "10m") }

// A Builder runs BuildKit for one person. The platform pushes its images to repositories that it derives from the person and the scope.
type Builder struct {
	// Scope tells one person's builders apart, such as that of a pull request: shop-pr-12. Each has its own cache and its own
	// repositories. Default: none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]+(-[a-z0-9]+)*$`
	Scope string `json:"scope,omitempty"`
}
