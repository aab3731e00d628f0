package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A UsageEvent records one transition of an environment, exactly once. It is immutable, has no owner and outlives the environment. Its name
// is derived from the environment's UID and the transition, so that recording it is idempotent.
//
// +kubebuilder:object:root=true
// +kubebuilder:resource:scope=Namespaced,categories={steading,runtime}
// +kubebuilder:printcolumn:name="TENANT",type="string",JSONPath=".spec.identity.tenant"
// +kubebuilder:printcolumn:name="ENVIRONMENT",type="string",JSONPath=".spec.identity.environment"
// +kubebuilder:printcolumn:name="TRANSITION",type="string",JSONPath=".spec.transition"
// +kubebuilder:printcolumn:name="VERSION",type="string",JSONPath=".spec.version"
// +kubebuilder:printcolumn:name="TIME",type="date",JSONPath=".spec.time"
type UsageEvent struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// Spec is the transition.
	// +kubebuilder:validation:XValidation:rule="self == oldSelf",message="a usage event is immutable"
	Spec UsageEventSpec `json:"spec"`
}

// UsageEventSpec is a transition.
type UsageEventSpec struct {
	// Identity of the environment.
	Identity Identity `json:"identity"`
	// TenantUID is the UID of the Tenant. An event without it belongs to the Tenant of the same name that existed at the time of the event.
	// +optional
	TenantUID types.UID `json:"tenantUID,omitempty"`
	// WhileStopped is the tenant's policy at that time. With GiveBack, a stopped environment reserves only its storage.
	// +optional
	WhileStopped steading.StoppedPolicy `json:"whileStopped,omitempty"`
	// Transition that happened.
	Transition Transition `json:"transition"`
	// Time at which the transition was observed.
	Time metav1.Time `json:"time"`
	// Version deployed, for Provisioned and Started.
	// +optional
	Version string `json:"version,omitempty"`
	// Context on which the environment ran.
	// +optional
	Context string `json:"context,omitempty"`
	// Person is the user to whom the environment belonged. Absent if it belonged to no individual user.
	// +optional
	Person string `json:"person,omitempty"`
	// Caps are the resource limits that the environment had.
	// +optional
	Caps *steading.Resources `json:"caps,omitempty"`
	// Class that the environment had.
	// +optional
	Class string `json:"class,omitempty"`
	// ExtendedResources that the environment had through its class.
	// +optional
	ExtendedResources *map[string]int64 `json:"extendedResources,omitempty"` // A pointer keeps the type comparable.
}

// Transition of an environment.
// +kubebuilder:validation:Enum=Provisioned;Started;Stopped;Deleted
type Transition string

// Transitions that are recorded.
const (
	TransitionProvisioned Transition = "Provisioned"
	TransitionStarted     Transition = "Started"
	TransitionStopped     Transition = "Stopped"
	TransitionDeleted     Transition = "Deleted"
)

// UsageEventList is a list of usage events.
//
// +kubebuilder:object:root=true
type UsageEventList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []UsageEvent `json:"items"`
}

func init() { SchemeBuilder.Register(&UsageEvent{}, &UsageEventList{}) }
