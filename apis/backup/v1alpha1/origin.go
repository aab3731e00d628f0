package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An Origin fills a new environment from a bundle. It is Pending until the bundle was checked, and ready once the data is in place.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,backup}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="PHASE",type="string",JSONPath=".status.atProvider.phase"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type Origin struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   OriginSpec   `json:"spec"`
	Status OriginStatus `json:"status,omitempty"`
}

// RetryAdvice ends the message of an Origin that has failed and cannot start again.
const RetryAdvice = "; to try again, delete the claim and apply it again"

// OriginSpec is the desired state of the Origin.
type OriginSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is what is asked for.
	ForProvider OriginParameters `json:"forProvider"`
}

// OriginStatus is the observed state of the Origin.
type OriginStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider Progress `json:"atProvider,omitempty"`
	// SafetyExport names the export that has the objects of outside buckets from before the restore, once that was read back.
	// +optional
	SafetyExport string `json:"safetyExport,omitempty"`
	// Safety is how far that export is.
	// +optional
	Safety *EnvironmentExport `json:"safety,omitempty"`
	// Tried is the claim as the last attempt found it.
	// +optional
	Tried TriedClaim `json:"tried,omitzero"`
}

// A TriedClaim is what decides whether a restore that has failed starts again.
type TriedClaim struct {
	// Revision is that of the Origin's spec.
	// +optional
	Revision string `json:"revision,omitempty"`
	// Hooks are the components and containers that had a hook afterRestore. No later attempt runs without one of these hooks.
	// +listType=atomic
	// +optional
	Hooks []string `json:"hooks,omitempty"`
}

// OriginParameters name an environment and its bundle.
type OriginParameters struct {
	// Identity of the environment.
	Identity runtimev1.Identity `json:"identity"`
	// Claim that the Origin serves.
	Claim runtimev1.ClaimReference `json:"claim"`
	// From names the bundle.
	From steading.BackupSource `json:"from"`
	// Revision changes with what the claim runs. A restore that has failed then starts again.
	// +optional
	Revision string `json:"revision,omitempty"`
}

// OriginList is a list of Origins.
//
// +kubebuilder:object:root=true
type OriginList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []Origin `json:"items"`
}

func init() { SchemeBuilder.Register(&Origin{}, &OriginList{}) }
