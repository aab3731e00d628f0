package v1alpha1

import (
	"cmp"
	"time"
)

// A SetupStep is a command that prepares the runtime or a service.
type SetupStep struct {
	// Name of the step, in the log and in messages.
	// +kubebuilder:validation:MaxLength=63
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9][A-Za-z0-9_.-]*$`
	Name string `json:"name"`
	// Command that must exit with 0. It runs without a shell, and is passed as written.
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	// +kubebuilder:validation:items:MaxLength=4096
	Command []string `json:"command"`
	// When is EachStart, Once or UnlessKept. Use Once for a step whose results are stored in the home or a volume: the step runs until it
	// has succeeded, and again when its command changes. With UnlessKept, the step runs once for each combination of command, image and
	// user. However, an UnlessKept step that writes outside the home and the volumes runs at each start. Default: EachStart.
	// +optional
	When SetupTime `json:"when,omitempty"`
	// TimeoutSeconds is how long the step may run before it is killed and counts as failed. Default: 900.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=7200
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`
}

// SetupTime specifies when a setup step runs.
// +kubebuilder:validation:Enum=EachStart;Once;UnlessKept
type SetupTime string

// Values for when a setup step runs.
const (
	SetupEachStart  SetupTime = "EachStart"
	SetupOnce       SetupTime = "Once"
	SetupUnlessKept SetupTime = "UnlessKept"
)

// Timeout is TimeoutSeconds, or its default.
func (s SetupStep) Timeout() time.Duration {
	return time.Duration(cmp.Or(s.TimeoutSeconds, 900)) * time.Second
}

// UnlessKept reports whether s.When is [SetupUnlessKept], which lets the agent in the pod determine how often the step must run.
func (s SetupStep) UnlessKept() bool { return s.When == SetupUnlessKept }
