package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// A UsageSample holds what the environments of the tenant in its label used at one moment. The provider that reaches them creates it.
// provider-runtime adds it to the UsageDay, and deletes it.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced
type UsageSample struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec has the figures.
	Spec UsageSampleSpec `json:"spec"`
}

// UsageSampleSpec has the figures of a sample.
type UsageSampleSpec struct {
	// Time of the sample: the start of a quarter of an hour.
	Time metav1.Time `json:"time"`
	// Environments that had figures.
	// +listType=atomic
	Environments []EnvironmentUse `json:"environments"`
}

// EnvironmentUse is what one environment uses.
type EnvironmentUse struct {
	// UID of its composite.
	UID types.UID `json:"uid"`
	Use `json:",inline"`
}

// UsageSampleList is a list of usage samples.
//
// +kubebuilder:object:root=true
type UsageSampleList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []UsageSample `json:"items"`
}

func init() { SchemeBuilder.Register(&UsageSample{}, &UsageSampleList{}) }
