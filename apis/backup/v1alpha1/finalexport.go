package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A FinalExport backs up an environment before its data is deleted. The removal of a component and the expiry of an environment wait until
// the FinalExport is ready. When the Environment is deleted, the FinalExport creates a last backup, and the environment's data is kept
// until the FinalExport no longer exists.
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

	// ForProvider is the desired state.
	ForProvider FinalExportParameters `json:"forProvider"`
}

// FinalExportStatus is the observed state of the FinalExport.
type FinalExportStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider FinalExportObservation `json:"atProvider,omitempty"`
}

// FinalExportParameters describe the data that is about to be deleted. When they change, a new export is taken.
type FinalExportParameters struct {
	// Identity of the environment.
	Identity runtimev1.Identity `json:"identity"`
	// Claim references the Environment that the FinalExport belongs to.
	Claim runtimev1.ClaimReference `json:"claim"`
	// Components lists the components that were removed from the Environment.
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=64
	// +optional
	Components []steading.Component `json:"components,omitempty"`
	// Expired is true if the whole environment is about to be deleted.
	// +optional
	Expired bool `json:"expired,omitempty"`
	// KeepFor is how long the backup is retained.
	KeepFor steading.Period `json:"keepFor"`
}

// Idle reports whether neither a component removal nor an expiry is pending. In that case, only the deletion of the claim requires an
// export.
func (p FinalExportParameters) Idle() bool { return len(p.Components) == 0 && !p.Expired }

// FinalExportObservation is the observed state of a FinalExport.
type FinalExportObservation struct {
	// Export is the TenantExport that contains the data. Absent until the export is complete, and if there was nothing to export.
	// +optional
	Export string `json:"export,omitempty"`
	// WaitingSince is when the first export for this deletion was requested. Absent if no deletion is waiting.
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
