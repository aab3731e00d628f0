package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// FoundHooks are the hooks of one component or container, and where they run.
type FoundHooks struct {
	// Of is the name of the component or the service, or devops for the runtime.
	Of string `json:"of"`
	// Workload identifies the workload, as kind/name, whose pod runs the hooks. Absent if the field problem is set.
	// +optional
	Workload string `json:"workload,omitempty"`
	// Needs lists the workloads that the hook declaration depends on, as kind/name.
	// +listType=atomic
	// +optional
	Needs []string `json:"needs,omitempty"`
	// Problem explains why the hooks cannot run.
	// +optional
	Problem string `json:"problem,omitempty"`
}

// A HookReference names one hook within an environment.
type HookReference struct {
	// Of is the name of the component or the service, or devops for the runtime.
	Of string `json:"of"`
	// Event for which the hook runs.
	Event steading.HookEvent `json:"event"`
}

// Describe returns a human-readable name of the hook.
func (r HookReference) Describe() string { return "hook " + string(r.Event) + " of " + r.Of }

// A HookCall requests one run of a hook.
type HookCall struct {
	HookReference `json:",inline"`

	// Variables that the command gets, as NAME=value.
	// +listType=atomic
	// +optional
	Variables []string `json:"variables,omitempty"`
}

// HookObservation is the progress of a hook. Each state is recorded before its work begins.
type HookObservation struct {
	HookReference `json:",inline"`

	// State is Waiting (for a pod or a retry), Running, Stopping (a command that may still be running is being killed),
	// Succeeded or Failed.
	State HookState `json:"state"`
	// Since is when the hook was first due.
	Since metav1.Time `json:"since"`
	// Tries counts the starts of the command.
	// +optional
	Tries int32 `json:"tries,omitempty"`
	// Pod of the last attempt.
	// +optional
	Pod string `json:"pod,omitempty"`
	// PodUID is the UID of the pod of the last attempt. It distinguishes that pod from a later pod of the same name.
	// +optional
	PodUID types.UID `json:"podUID,omitempty"`
	// Message explains why the last attempt failed.
	// +optional
	Message string `json:"message,omitempty"`
}

// HookState is the state of a hook.
// +kubebuilder:validation:Enum=Waiting;Running;Stopping;Succeeded;Failed
type HookState string

// States of a hook.
const (
	HookWaiting   HookState = "Waiting"
	HookRunning   HookState = "Running"
	HookStopping  HookState = "Stopping"
	HookSucceeded HookState = "Succeeded"
	HookFailed    HookState = "Failed"
)

// Ended reports whether a hook has succeeded or failed. It is false for nil.
func (h *HookObservation) Ended() bool {
	return h != nil && (h.State == HookSucceeded || h.State == HookFailed)
}

// AllHooks returns the hooks that were due so far, in their order.
func (o *TaskObservation) AllHooks() (all []*HookObservation) {
	for i := 0; o.Hooks != nil && i < len(*o.Hooks); i++ {
		all = append(all, &(*o.Hooks)[i])
	}
	return all
}

// Hook returns the observed state of a hook, or nil.
func (o *TaskObservation) Hook(of string, event steading.HookEvent) *HookObservation {
	for _, h := range o.AllHooks() {
		if h.Of == of && h.Event == event {
			return h
		}
	}
	return nil
}
