package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// A UsageSample holds what the environments of the tenant in its label used at one moment, or how long one of its runners ran.
// The provider that reaches them creates it. provider-runtime adds it to the UsageDay, and deletes it.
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
	// Time of the sample: the start of a quarter of an hour, or of the runner.
	Time metav1.Time `json:"time"`
	// Environments that had figures.
	// +listType=atomic
	Environments []EnvironmentUse `json:"environments"`
	// Runner that has ended. Absent in a sample of environments.
	// +optional
	Runner *RunnerUse `json:"runner,omitempty"`
}

// RunnerUse is how long one CI runner ran.
type RunnerUse struct {
	// Name of its RunnerInstance.
	Name string `json:"name"`
	// Pool by the name of its claim.
	Pool string `json:"pool"`
	// PoolUID is the UID of the pool's composite.
	PoolUID types.UID `json:"poolUID"`
	// Seconds from the sample's time until the runner ended, at most 31 days.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2678400
	Seconds int64 `json:"seconds"`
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
