package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A FinalExport backs an environment up before its data is deleted. Components that are removed, and an environment that expires, wait
// until it is ready. When the claim is deleted, the FinalExport makes the last backup, and the data stays until the FinalExport is gone.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,backup}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="EXPORT",type="string",JSONPath=".status.atProvider.export"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type FinalExport struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   FinalExportSpec   `json:"spec"`
	Status FinalExportStatus `json:"status,omitempty"`
}

// FinalExportSpec is the desired state of the FinalExport.
type FinalExportSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is what is asked for.
	ForProvider FinalExportParameters `json:"forProvider"`
}

// FinalExportStatus is the observed state of the FinalExport.
type FinalExportStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is what was seen.
	// +optional
	AtProvider FinalExportObservation `json:"atProvider,omitempty"`
}

// FinalExportParameters say what is about to be deleted. A change needs another export.
type FinalExportParameters struct {
	// Identity of the environment.
	Identity runtimev1.Identity `json:"identity"`
	// Claim that the FinalExport serves.
	Claim runtimev1.ClaimReference `json:"claim"`
	// Components that the claim no longer has.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Components []steading.Component `json:"components,omitempty"`
	// Expired is true if the whole environment is about to be deleted.
	// +optional
	Expired bool `json:"expired,omitempty"`
	// KeepFor is how long the bundle stays.
	KeepFor steading.Period `json:"keepFor"`
}

// Idle reports whether neither a removal nor an expiry waits. Only the deletion of the claim then needs an export.
func (p FinalExportParameters) Idle() bool { return len(p.Components) == 0 && !p.Expired }

// FinalExportObservation is what was seen of a FinalExport.
type FinalExportObservation struct {
	// Export is the TenantExport that has the data. Absent until it is complete, and if there was nothing to export.
	// +optional
	Export string `json:"export,omitempty"`
	// WaitingSince is when the first export for this deletion was asked for. Absent: nothing waits.
	// +optional
	WaitingSince *metav1.Time `json:"waitingSince,omitempty"`
}

// FinalExportList is a list of FinalExports.
//
// +kubebuilder:object:root=true
type FinalExportList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []FinalExport `json:"items"`
}

func init() { SchemeBuilder.Register(&FinalExport{}, &FinalExportList{}) }
