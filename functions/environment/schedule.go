package environment

import (
	"fmt"
	"maps"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// requestSchedule passes the claim's schedule to admission, because the function has no clock. It returns nil if the claim has none.
func (s *stages) requestSchedule() *runtimev1.ScheduleRequest {
	spec := s.env.Spec
	awake := fmt.Sprintf("%.64s", s.env.Annotations[names.AnnotationAwakeUntil])
	if len(spec.Hours) == 0 && spec.StopAfterIdle == "" && spec.ExpireAfter == "" && spec.ExpireAt == nil && awake == "" {
		return nil
	}
	return &runtimev1.ScheduleRequest{Schedule: spec.Schedule, ExpireAt: spec.ExpireAt, AwakeUntil: awake}
}

// schedule returns admission's decision on the schedule, or nil.
func (s *stages) schedule() *steading.ScheduleStatus {
	if s.placement == nil {
		return nil
	}
	return s.placement.Status.AtProvider.Schedule
}

// givenBack reports whether the environment's CPU and memory were returned to the tenant's quota.
func (s *stages) givenBack() bool { return s.grant() != nil && s.grant().GivenBack }

// givesBack reports whether the tenant's policy frees the CPU and memory of stopped environments.
func (s *stages) givesBack() bool {
	t := s.placement.Status.AtProvider.Tenant
	return t != nil && t.WhileStopped == steading.StoppedGiveBack
}

// power returns the claim's power state, unless admission, a pending restore, a restart or a failed update keeps the environment stopped.
func (s *stages) power() steading.Power {
	if s.schedule().Stops() || s.givenBack() || s.awaitsData() || s.restarts() || s.updates.status.Attempt.GoesBack() {
		return steading.PowerStopped
	}
	return s.claimedPower()
}

// staysReady reports whether an environment with a schedule was ready for its present spec, and nothing has failed since. It
// then stays ready while it stops and starts: Argo CD would otherwise hold later sync waves up.
func (s *stages) staysReady(out compose.Output) bool {
	if !s.followsSchedule() || !out.Children[boundary].Ready {
		return false
	}
	return !slices.ContainsFunc(append(slices.Collect(maps.Values(s.components)), s.release), func(r *runtimev1.Release) bool {
		if r == nil {
			return true
		}
		o := r.Status.AtProvider
		return o.State == runtimev1.ReleaseFailed || o.State == runtimev1.ReleaseRolledBack || o.FailedRequest != ""
	})
}

// followsSchedule reports whether the environment has a schedule, was ready for its present spec, and is still admitted.
func (s *stages) followsSchedule() bool {
	was := s.env.Status.GetCondition(xpv2.TypeReady)
	return s.schedule() != nil && was.Status == "True" && was.ObservedGeneration == s.env.Generation && s.refusal() == nil
}

// scheduled returns the condition Scheduled, which is False if hours or stopAfterIdle cannot be honoured.
func (s *stages) scheduled() []xpv2.Condition {
	reason, problem := steading.ReasonScheduleRefused, ""
	switch schedule := s.schedule(); {
	case schedule == nil:
	case schedule.Problem != "":
		problem = schedule.Problem
	case schedule.StopAfterIdle != "" && s.seen().Unmeasured != "":
		reason, problem = steading.ReasonUseUnknown, "idleness does not stop it: "+s.seen().Unmeasured
	}
	return s.note(steading.ConditionScheduled, reason, problem)
}

// scheduleMessage says why the schedule has stopped the environment, and warns during its last day.
func (s *stages) scheduleMessage() string {
	switch schedule := s.schedule(); {
	case schedule == nil:
		return ""
	case schedule.Expiring:
		return expiry(schedule)
	default:
		return schedule.Message
	}
}

func expiry(s *steading.ScheduleStatus) string {
	return "expires at " + s.ExpiresAt.UTC().Format(time.RFC3339) + ", when its namespace and data are deleted; to keep it, raise spec.expireAfter or spec.expireAt, within the Tenant's maxAge"
}

// scheduleEvents announce an expiry when it is set and again a day before, and tell why the environment stops.
func (s *stages) scheduleEvents() []compose.Event {
	now, before := s.schedule(), s.env.Status.Schedule
	if now == nil {
		return nil
	}
	var es []compose.Event
	if now.Stops() && !before.Is(now.State) {
		es = append(es, compose.Event{Warning: now.Is(steading.ScheduleExpired), Reason: string(now.State), Message: now.Message})
	}
	if now.ExpiresAt != nil && !now.Is(steading.ScheduleExpired) && (before == nil || !now.ExpiresAt.Equal(before.ExpiresAt) || now.Expiring != before.Expiring) {
		es = append(es, compose.Event{Warning: now.Expiring, Reason: "Expires", Message: expiry(now)})
	}
	return es
}

// expired completes the output without the later stages, so that Crossplane deletes them. The claim is ready, because the expiry was
// intended.
func (s *stages) expired(out compose.Output) compose.Output {
	s.release = nil
	out.Ready = true
	out.Conditions = slices.Concat([]xpv2.Condition{compose.False(steading.ConditionAdmitted, steading.ReasonExpired, "")},
		s.withdrawn(steading.ReasonExpired), s.scheduled(), s.workspaceConditions(), s.deletionSaved())
	out.Status = &steading.EnvironmentStatus{Phase: steading.EnvironmentExpired, Message: s.schedule().Message, Schedule: s.schedule()}
	out.Events = append(s.scheduleEvents(), s.savedEvents()...)
	return out
}
