// Package power implements the rules for stopping, starting and restarting an environment, which apply to both users and coding agents.
package power

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/gitops"
)

// defaultAwake is how long a start overrides the scheduled hours and the idle timeout.
const defaultAwake = 2 * time.Hour

// A Change sets an environment's state.
type Change struct {
	State steading.EnvironmentState
	// Restart stops an environment before it starts.
	Restart bool
	// Awake is how long to keep the environment running regardless of its scheduled hours and idle timeout. It defaults to two hours if
	// either of those settings currently keeps the environment stopped.
	Awake time.Duration
	// StopTimeout, if set, is how many seconds the containers may take to exit at this stop.
	StopTimeout *int
}

// Check returns an error if the change should not be made. Only a [gitops.RejectedError] may be overridden.
func (o *Change) Check(e *steading.Environment) error {
	switch {
	case e.DeletionTimestamp != nil:
		return errors.New("the environment is being deleted")
	case e.Status.Phase == steading.EnvironmentExpired:
		return errors.New(e.Status.Message)
	case e.Spec.Type != steading.TypeRuntime:
		return fmt.Errorf("the environment is of type %s, which the platform does not run", e.Spec.Type)
	case e.Spec.State == steading.StatePlanned:
		return fmt.Errorf("the environment is Planned, and changing its state would apply the plan; to do so, set spec.state to %s with kubectl edit", o.State)
	case e.Spec.Version == "" && (e.Spec.Runtime == nil || e.Spec.Runtime.Image == "") && len(e.Spec.Services) == 0 && e.Status.Context == nil:
		return errors.New("the environment has nothing to run: set spec.runtime.image or spec.version")
	default:
		return gitops.CheckState(e, string(e.Spec.State), string(o.State))
	}
}

// Asleep reports whether an environment is stopped because it is outside its scheduled hours or idle.
func Asleep(e *steading.Environment) bool {
	return e.Status.Schedule.Is(steading.ScheduleOutsideHours) || e.Status.Schedule.Is(steading.ScheduleIdle)
}

// Stopped reports whether an environment is stopped and no start was requested. It checks the spec too, because status.power remains
// Stopped until a start has succeeded.
func Stopped(e *steading.Environment) bool {
	return e.Status.Power == steading.PowerStopped && (e.Spec.State != steading.StateRunning || Asleep(e))
}

// Waking returns the change that starts an environment that is idle or outside its hours. For an idle environment, it overrides the idle
// timeout for ten minutes. After that, the environment keeps running only if it is in use.
func Waking(e *steading.Environment) *Change {
	if e.Status.Schedule.Is(steading.ScheduleIdle) {
		return &Change{State: steading.StateRunning, Awake: 10 * time.Minute}
	}
	return &Change{State: steading.StateRunning}
}

// A Patch is a [Change] encoded as a JSON merge patch. The zero value changes nothing.
type Patch struct {
	Metadata struct {
		Annotations Annotations `json:"annotations,omitzero"`
	} `json:"metadata,omitzero"`
	Spec struct {
		State steading.EnvironmentState `json:"state,omitempty"`
	} `json:"spec,omitzero"`
}

// Annotations holds the annotations that a change sets.
type Annotations struct {
	AwakeUntil  string `json:"steading.dev/awake-until,omitempty"`
	Restart     string `json:"steading.dev/restart,omitempty"`
	StopTimeout string `json:"steading.dev/stop-timeout,omitempty"`
}

// Edit changes the environment in memory, and returns the same change as a patch.
func (o *Change) Edit(e *steading.Environment) Patch {
	var p Patch
	if e.Spec.State != o.State {
		e.Spec.State, p.Spec.State = o.State, o.State
		p.Metadata.Annotations.StopTimeout = RequestStopTimeout(e, o.StopTimeout)
	}
	set := &p.Metadata.Annotations
	if o.State == steading.StateRunning && (Asleep(e) || o.Awake > 0) {
		set.AwakeUntil = time.Now().Add(cmp.Or(o.Awake, defaultAwake)).Format(time.RFC3339)
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationAwakeUntil, set.AwakeUntil)
	}
	if o.Restart {
		set.Restart = time.Now().Format(time.RFC3339Nano)
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationRestart, set.Restart)
	}
	return p
}

// RequestStopTimeout annotates the environment in memory with a timeout for one stop, and returns the annotation's value. It returns "" if
// seconds is nil. Write the annotation in the same request as the stop, because the platform applies it to the next deployment only.
func RequestStopTimeout(e *steading.Environment, seconds *int) string {
	if seconds == nil {
		return ""
	}
	value := fmt.Sprintf("%d %s", *seconds, time.Now().UTC().Format(time.RFC3339Nano))
	metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationStopTimeout, value)
	return value
}
