package gating

import (
	"cmp"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/kit"
)

// Bounds of the time between two reports of use. Each report costs the composite a reconcile.
const leastReport, maxReport = 2 * time.Second, 5 * time.Minute

// An Environment is what the control plane knows of an environment behind the gate. Objects that do not exist are empty.
type Environment struct {
	// Gate is nil if the environment is behind the gate only for a restore.
	Gate      *v1alpha1.EdgeGate
	Invited   []steading.Colleague
	Placement v1alpha1.Placement
	Task      v1alpha1.Task
	// Releases are those that serve the exposed ports.
	Releases []v1alpha1.Release
}

// Restore returns the ID of the restore for which the addresses are closed, or "".
func Restore(t *v1alpha1.Task) string {
	hold, seen := t.Spec.ForProvider.Hold, t.Status.AtProvider
	if hold == nil || !hold.Closed || seen.Ended != nil && seen.PausedAt == nil {
		return ""
	}
	return string(t.UID)
}

// Route tells the gate whom to let in, and what to do with their requests. The caller adds the identity, the hosts and the key.
func (e *Environment) Route() route.Route {
	gate := cmp.Or(e.Gate, &v1alpha1.EdgeGate{Access: steading.AccessPublic})
	r := route.Route{Access: route.Access(gate.Access), Restore: Restore(&e.Task)}
	r.State, r.Message = e.state(gate)
	if t := e.Placement.Status.AtProvider.Tenant; t != nil && gate.NeedsLogin() {
		r.Owners = Subjects(t.Owners)
		r.Team = Team(t.Team, e.Invited)
	}
	switch s := e.Placement.Status.AtProvider.Schedule; {
	case s == nil || e.Gate == nil:
	case s.StopAfterIdle != "":
		r.ReportSeconds = int(min(max(s.StopAfterIdle.Duration()/10, leastReport), maxReport).Seconds())
	case gate.WakeOutsideHours:
		r.ReportSeconds = int(maxReport.Seconds())
	}
	return r
}

// state has fixed messages, because strangers may read them. Those of conditions can quote logs.
func (e *Environment) state(gate *v1alpha1.EdgeGate) (route.State, string) {
	schedule := e.Placement.Status.AtProvider.Schedule
	switch {
	case e.Placement.Spec.ForProvider.Request.Stopped:
		return route.Stopped, "Its owners have stopped it."
	case schedule.Is(steading.ScheduleIdle) && gate.Wake, schedule.Is(steading.ScheduleOutsideHours) && gate.WakeOutsideHours:
		return route.Asleep, ""
	case schedule.Is(steading.ScheduleIdle):
		return route.Stopped, "It was stopped because nobody used it. Its owners can start it."
	case schedule.Is(steading.ScheduleOutsideHours):
		return route.Stopped, "It does not run at this hour."
	case schedule.Is(steading.ScheduleExpired):
		return route.Stopped, "It has expired."
	case schedule.Is(steading.ScheduleWaitingForRoom):
		return route.Blocked, "Its tenant's quota has no room. It starts when another environment stops."
	case e.Task.Status.AtProvider.PausedAt != nil:
		return route.Starting, "It is paused for a backup."
	case slices.ContainsFunc(e.Releases, serves):
		return route.Running, ""
	}
	for _, r := range e.Releases {
		if cause := causeOf(r.Status.AtProvider); cause != "" {
			return route.Blocked, cause
		}
	}
	if slices.ContainsFunc(e.Releases, starts) {
		return route.Starting, "Its containers are starting."
	}
	return route.Starting, "Preparing its start."
}

func starts(r v1alpha1.Release) bool {
	return r.Status.AtProvider.State == v1alpha1.ReleaseRollingOut || r.Spec.ForProvider.Power == steading.PowerRunning && kit.Behind(&r)
}

func serves(r v1alpha1.Release) bool {
	d := r.Status.AtProvider.Deployed
	return r.Spec.ForProvider.Power == steading.PowerRunning && d != nil && d.Power == steading.PowerRunning
}

// causes say why a start does not go on, by the reason of its Release.
var causes = map[string]string{
	string(steading.ReasonImagePull):         "Its image cannot be pulled.",
	string(steading.ReasonContainerCrashing): "A container keeps crashing.",
	string(steading.ReasonQuotaExceeded):     "It needs more than its size allows.",
	string(steading.ReasonUnschedulable):     "No node has room for it yet.",
}

func causeOf(o v1alpha1.ReleaseObservation) string {
	if o.State == v1alpha1.ReleaseFailed || o.State == v1alpha1.ReleaseRolledBack {
		return cmp.Or(causes[o.Reason], "Its start has failed.")
	}
	return causes[o.Reason]
}
