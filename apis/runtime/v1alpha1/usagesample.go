package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// A UsageSample records the resource usage of a tenant's environments at one moment, or how long one of the tenant's runners ran. A label
// names the tenant. The provider that runs the environments or the runner creates the sample. provider-runtime adds it to the UsageDay, and
// then deletes it.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced
type UsageSample struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec contains the measurements.
	Spec UsageSampleSpec `json:"spec"`
}

// UsageSampleSpec contains the measurements of a sample.
type UsageSampleSpec struct {
	// Time of the sample. For environments, it is the start of a 15-minute interval. For a runner, it is when the runner started.
	Time metav1.Time `json:"time"`
	// Environments for which measurements were available.
	// +listType=atomic
	Environments []EnvironmentUse `json:"environments"`
	// Runner is the usage of a finished runner. Absent in a sample of environments.
	// +optional
	Runner *RunnerUse `json:"runner,omitempty"`
}

// RunnerUse is how long one CI runner ran.
type RunnerUse struct {
	// Name of the runner's RunnerInstance.
	Name string `json:"name"`
	// Pool is the name of the RunnerPool.
	Pool string `json:"pool"`
	// PoolUID is the UID of the pool's composite.
	PoolUID types.UID `json:"poolUID"`
	// Seconds from the sample's time until the runner ended, at most 31 days.
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=2678400
	Seconds int64 `json:"seconds"`
}

// EnvironmentUse is the resource usage of one environment.
type EnvironmentUse struct {
	// UID of the environment's composite.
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
