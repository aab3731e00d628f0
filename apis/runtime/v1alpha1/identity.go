package v1alpha1

import (
	"k8s.io/apimachinery/pkg/types"
)

// ClaimReference names the claim that a managed resource serves. Events are recorded on that claim.
type ClaimReference struct {
	// Namespace of the claim.
	Namespace string `json:"namespace"`
	// Name of the claim.
	Name string `json:"name"`
}

// Identity identifies the tenant and the environment that an object belongs to. Objects that Steading creates carry it in labels and
// annotations. Steading never changes or deletes an object that has another identity, or none.
type Identity struct {
	// Tenant is the name of the tenant.
	Tenant string `json:"tenant"`
	// Environment is the name of the environment. Empty for objects that belong to the tenant as a whole.
	// +optional
	Environment string `json:"environment,omitempty"`
	// UID of the composite.
	UID types.UID `json:"uid"`
}
