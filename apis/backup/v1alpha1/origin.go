package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An Origin restores a backup bundle into a new environment. The Origin is Pending until the bundle has been checked, and becomes ready
// once the data is restored.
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

// RetryAdvice is appended to the message of a failed Origin that cannot be retried.
const RetryAdvice = "; to try again, delete the claim and apply it again (its backup keeps the data)"

// OriginSpec is the desired state of the Origin.
type OriginSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	ForProvider OriginParameters `json:"forProvider"`
}

// OriginStatus is the observed state of the Origin.
type OriginStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider Progress `json:"atProvider,omitempty"`
	// Access is the widest access that the environment gets by default, because its source was no more open. It is set when the backup
	// bundle is accepted.
	// +optional
	Access steading.Access `json:"access,omitempty"`
	// SafetyExport names the export that backs up the contents of the environment's external buckets before the restore. The field is set
	// once that export has been verified.
	// +optional
	SafetyExport string `json:"safetyExport,omitempty"`
	// Safety is the progress of the safety export.
	// +optional
	Safety *EnvironmentExport `json:"safety,omitempty"`
	// Tried records the state of the Environment at the last restore attempt.
	// +optional
	Tried TriedClaim `json:"tried,omitzero"`
}

// A TriedClaim records the parts of an Environment that determine whether a failed restore is retried.
type TriedClaim struct {
	// Revision is the value of spec.forProvider.revision at the last restore attempt.
	// +optional
	Revision string `json:"revision,omitempty"`
	// Hooks names the components and containers that had an afterRestore hook at the last attempt. The restore is not retried if any of
	// these hooks has since been removed.
	// +listType=atomic
	// +optional
	Hooks []string `json:"hooks,omitempty"`
}

// OriginParameters name an environment and the backup bundle to restore into it.
type OriginParameters struct {
	// Identity of the environment.
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the Environment that the Origin belongs to.
	Claim runtimev1.ClaimReference `json:"claim"`
	// From selects the backup bundle to restore.
	From steading.BackupSource `json:"from"`
	// Revision changes when the Environment's workloads change. A new value causes a failed restore to be retried.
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
