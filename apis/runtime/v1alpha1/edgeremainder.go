package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// An EdgeRemainder records the objects that a deleted Edge could not clean up within a minute: a DNS record, a certificate or a route whose
// deletion is blocked, or objects on an unreachable cluster. It has no owner. The cleanup is retried after 5 minutes, then at intervals of
// up to 2 hours, and immediately when a change is observed. The EdgeRemainder is deleted when the cleanup is complete. Deleting it by hand
// abandons the remaining objects.
//
// +kubebuilder:object:root=true
// +kubebuilder:subresource:status
// +kubebuilder:resource:scope=Namespaced,categories={steading,runtime}
// +kubebuilder:printcolumn:name="TENANT",type="string",JSONPath=".spec.identity.tenant"
// +kubebuilder:printcolumn:name="ENVIRONMENT",type="string",JSONPath=".spec.identity.environment"
// +kubebuilder:printcolumn:name="LEFT",type="string",JSONPath=".status.left"
// +kubebuilder:printcolumn:name="AGE",type="date",JSONPath=".metadata.creationTimestamp"
type EdgeRemainder struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec identifies the location of the remaining objects.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="the spec of an EdgeRemainder is immutable"
	Spec EdgeRemainderSpec `json:"spec"`
	// Status lists the remaining objects.
	// +optional
	Status EdgeRemainderStatus `json:"status,omitempty"`
}

// EdgeRemainderSpec identifies the location and the owner of the objects that an Edge left behind.
type EdgeRemainderSpec struct {
	// Identity of the environment. Only objects with this identity are deleted.
	Identity Identity `json:"identity"`
	// Claim references the Environment that the deleted Edge belonged to.
	Claim ClaimReference `json:"claim"`
	// Context whose cluster the environment was on, or "platform".
	Context string `json:"context"`
	// Namespace of the environment.
	Namespace string `json:"namespace"`
	// Domain of the certificate, without the asterisk.
	Domain string `json:"domain"`
}

// EdgeRemainderStatus lists the remaining objects of an Edge.
type EdgeRemainderStatus struct {
	// Left lists the remaining objects with their finalizers, and anything that could not be checked.
	// +optional
	// +listType=atomic
	Left []string `json:"left,omitempty"`
}

// EdgeRemainderList is a list of EdgeRemainders.
//
// +kubebuilder:object:root=true
type EdgeRemainderList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []EdgeRemainder `json:"items"`
}

func init() { SchemeBuilder.Register(&EdgeRemainder{}, &EdgeRemainderList{}) }
