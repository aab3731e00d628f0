package v1alpha1

import "cmp"

// Builds lets kubectl steading up build images in the cluster.
type Builds struct {
	// PushSecretRef names a Secret of type kubernetes.io/dockerconfigjson in steading-system with a credential that can push below
	// spec.registry.prefix. The credential never leaves that namespace. Default: none, for a registry without authentication.
	// +optional
	PushSecretRef *LocalSecretReference `json:"pushSecretRef,omitempty"`

	// Size is the CPU, memory and storage of each builder. The storage holds the build cache. A change restarts running builders, but never
	// shrinks an existing cache. Default: 2 CPU, 4Gi memory and 20Gi storage, but no more than spec.quota.perEnvironment.
	// +optional
	// +kubebuilder:validation:XValidation:rule="[self.cpu, self.memory, self.storage].all(q, string(q).matches('^[0-9]{1,30}([.][0-9]{1,9})?([KMGTPE]i|[numkMGTPE])?$') && quantity(string(q)).compareTo(quantity('1E')) < 0)",message="each quantity must be zero or more and below 1E, written without a sign or an exponent, such as 8, 500m or 20Gi"
	Size *Resources `json:"size,omitempty"`

	// Class selects the nodes on which builders run. spec.classes must allow the class. A change applies when a builder next stops.
	// Default: the tenant's default class, or none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]([-a-z0-9]*[a-z0-9])?$`
	Class string `json:"class,omitempty"`

	// StopAfterIdle is how long a builder keeps running after a build. Default 10m.
	// +optional
	StopAfterIdle Period `json:"stopAfterIdle,omitempty"`
}

// SizeWithin returns the size of a builder in a tenant with the given quota per environment.
func (b *Builds) SizeWithin(perEnvironment Resources) Resources {
	if b.Size != nil {
		return *b.Size
	}
	return MustResources("2", "4Gi", "20Gi").Min(perEnvironment)
}

// IdlePeriod returns stopAfterIdle or its default.
func (b *Builds) IdlePeriod() Period { return cmp.Or(b.StopAfterIdle, "10m") }

// A Builder configures an environment that runs BuildKit for one user. The platform pushes the built images to repositories whose names are
// derived from spec.person and spec.builder.scope.
type Builder struct {
	// Scope distinguishes the builders of one user, such as shop-pr-12 for a pull request. Each scope has its own cache and its own
	// repositories. Default: none.
	// +optional
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[a-z0-9]+(-[a-z0-9]+)*$`
	Scope string `json:"scope,omitempty"`
}
