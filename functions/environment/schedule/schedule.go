// Package schedule passes an environment's hours, idle period and expiry to admission, and reports admission's result.
package schedule

import (
	"fmt"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment/observed"
)

// Request returns the schedule's part of the admission request, or nil if the claim has no schedule. Admission evaluates the schedule,
// because the composition function has no clock.
func Request(e *observed.Environment) *runtimev1.ScheduleRequest {
	spec := e.Spec
	awake := fmt.Sprintf("%.64s", e.Annotations[names.AnnotationAwakeUntil])
	if len(spec.Hours) == 0 && spec.StopAfterIdle == "" && spec.ExpireAfter == "" && spec.ExpireAt == nil && awake == "" {
		return nil
	}
	return &runtimev1.ScheduleRequest{Schedule: spec.Schedule, ExpireAt: spec.ExpireAt, AwakeUntil: awake}
}

// StaysReady reports whether an environment with a schedule was ready for its current spec, and is still admitted. Unless something fails,
// such an environment stays ready while its schedule stops and starts it. Otherwise Argo CD would delay later sync waves.
func StaysReady(e *observed.Environment) bool {
	was := e.Status.GetCondition(xpv2.TypeReady)
	return e.Schedule() != nil && was.Status == "True" && was.ObservedGeneration == e.Generation && e.Refusal() == nil
}

// Conditions returns the condition Scheduled, which is False if hours or stopAfterIdle cannot be applied.
func Conditions(e *observed.Environment, seen runtimev1.WorkspaceObservation) []xpv2.Condition {
	const t = steading.ConditionScheduled
	switch s := e.Schedule(); {
	case s != nil && s.Problem != "":
		return e.ProblemCondition(t, steading.ReasonScheduleRefused, s.Problem)
	case s != nil && s.StopAfterIdle != "" && seen.Unmeasured != "":
		return e.ProblemCondition(t, steading.ReasonUseUnknown, "the idle timeout cannot stop the environment: "+seen.Unmeasured)
	case s != nil && s.StopAfterIdle != "" && seen.SaveFailure != "":
		return e.ProblemCondition(t, steading.ReasonSaveFailing, "the idle timeout does not stop the environment, because "+seen.SaveFailure)
	default:
		return e.ProblemCondition(t, "", "")
	}
}

// Message returns why the schedule has stopped the environment, or a warning during the last day before its expiry.
func Message(e *observed.Environment) string {
	switch s := e.Schedule(); {
	case s == nil:
		return ""
	case s.Expiring:
		return expiry(s)
	default:
		return s.Message
	}
}

// Events returns the events of the schedule. One explains why the environment stops. Another announces an expiry, when the expiry is set
// and again a day before it.
func Events(e *observed.Environment) (events []compose.Event) {
	now, before := e.Schedule(), e.Status.Schedule
	if now == nil {
		return nil
	}
	if now.Stops() && !before.Is(now.State) {
		events = append(events, compose.Event{Warning: now.Is(steading.ScheduleExpired), Reason: string(now.State), Message: now.Message})
	}
	changed := before == nil || !now.ExpiresAt.Equal(before.ExpiresAt) || now.Expiring != before.Expiring
	if now.ExpiresAt != nil && !now.Is(steading.ScheduleExpired) && changed {
		events = append(events, compose.Event{Warning: now.Expiring, Reason: "Expires", Message: expiry(now)})
	}
	return events
}

func expiry(s *steading.ScheduleStatus) string {
	verb := "expires at "
	if s.Overdue {
		verb = "was due to expire while the platform was down, and now expires at "
	}
	return verb + s.ExpiresAt.UTC().Format(time.RFC3339) +
		", when its namespace and data are deleted; to keep the environment, raise spec.expireAfter or spec.expireAt, within the Tenant's maxAge"
}
