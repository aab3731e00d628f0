package v1alpha1

import (
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A RawOperation passes one operation on a Workload to its yavirt node, at most once.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={crossplane,managed,steading,engine}
// +kubebuilder:printcolumn:name="READY",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].status"
// +kubebuilder:printcolumn:name="SYNCED",type="string",JSONPath=".status.conditions[?(@.type=='Synced')].status"
// +kubebuilder:printcolumn:name="REASON",type="string",JSONPath=".status.conditions[?(@.type=='Ready')].reason"
// +kubebuilder:printcolumn:name="WORKLOAD",type="string",JSONPath=".spec.forProvider.workload"
// +kubebuilder:printcolumn:name="OPERATION",type="string",JSONPath=".spec.forProvider.operation"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type RawOperation struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	Spec   RawOperationSpec   `json:"spec"`
	Status RawOperationStatus `json:"status,omitempty"`
}

// RawOperationSpec is the desired state.
type RawOperationSpec struct {
	xpv2.ManagedResourceSpec `json:",inline"`

	// ForProvider is the desired state.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="this resource runs only once, so forProvider is immutable: create a new resource"
	ForProvider RawOperationParameters `json:"forProvider"`
}

// RawOperationStatus is the observed state.
type RawOperationStatus struct {
	xpv2.ManagedResourceStatus `json:",inline"`

	// AtProvider is the observed state.
	// +optional
	AtProvider RawOperationObservation `json:"atProvider,omitempty"`
}

// RawOperationParameters describe an operation.
type RawOperationParameters struct {
	// Workload names a Workload in the same namespace.
	// +kubebuilder:validation:MinLength=1
	Workload string `json:"workload"`
	// Operation is the name of the yavirt operation, such as vm-get-vnc-port.
	// +kubebuilder:validation:MinLength=1
	Operation string `json:"operation"`
	// Params are the operation's parameters. They are passed to the node unchanged.
	// +optional
	Params string `json:"params,omitempty"`
}

// RawOperationObservation contains the node's response.
type RawOperationObservation struct {
	Run `json:",inline"`
}

// RawOperationList is a list of RawOperations.
//
// +kubebuilder:object:root=true
type RawOperationList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []RawOperation `json:"items"`
}

func init() { SchemeBuilder.Register(&RawOperation{}, &RawOperationList{}) }
