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
	// When is EachStart, Once or UnlessKept. Once is for a step whose results are in the home or a volume: it runs until it has
	// succeeded, and again when its command changes. UnlessKept runs once for each command, image and user, unless the step writes
	// outside the home and the volumes: it then runs at each start. Default: EachStart.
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

// UnlessKept reports whether the agent determines automatically how often the step must run.
func (s SetupStep) UnlessKept() bool { return s.When == SetupUnlessKept }
