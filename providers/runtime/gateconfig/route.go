package gateconfig

import (
	"cmp"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// leastReport and maxReport bound the interval at which the gate reports activity. Each report causes a reconcile of the composite.
const leastReport, maxReport = 2 * time.Second, 5 * time.Minute

// An Environment holds the control plane's state of an environment behind the gate. The field of an object that does not exist has its zero
// value.
type Environment struct {
	// Gate is nil if the environment is behind the gate only for a restore.
	Gate      *v1alpha1.EdgeGate
	Invited   []steading.Colleague
	Placement v1alpha1.Placement
	Task      v1alpha1.Task
	// Releases are the Releases that serve the exposed ports.
	Releases []v1alpha1.Release
}

// Restore returns the ID of the restore during which the environment's URLs are blocked, or "".
func Restore(t *v1alpha1.Task) string {
	hold, seen := t.Spec.ForProvider.Hold, t.Status.AtProvider
	if hold == nil || !hold.Closed || seen.Ended != nil && seen.PausedAt == nil {
		return ""
	}
	return string(t.UID)
}

// Route returns the gate's configuration: who has access, and how requests are handled. The caller adds the environment's identity, the
// hosts and the public key for tickets.
func (e *Environment) Route() route.Route {
	gate := cmp.Or(e.Gate, &v1alpha1.EdgeGate{Access: steading.AccessPublic})
	r := route.Route{Access: route.Access(gate.Access), Restore: Restore(&e.Task)}
	r.State, r.Message = e.state(gate)
	if r.State == route.Blocked {
		r.Reason, _ = e.obstacle()
	}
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

// state returns the environment's state and a message for visitors. The messages are fixed texts instead of condition messages: anonymous
// visitors may read them, and condition messages can quote logs.
func (e *Environment) state(gate *v1alpha1.EdgeGate) (route.State, string) {
	schedule := e.Placement.Status.AtProvider.Schedule
	_, obstacle := e.obstacle()
	switch {
	case e.Placement.Spec.ForProvider.Request.Stopped:
		return route.Stopped, "The environment was stopped by its owners."
	case schedule.Is(steading.ScheduleIdle) && gate.Wake, schedule.Is(steading.ScheduleOutsideHours) && gate.WakeOutsideHours:
		return route.Asleep, ""
	case schedule.Is(steading.ScheduleIdle):
		return route.Stopped, "The environment was stopped because it was idle. Its owners can start it."
	case schedule.Is(steading.ScheduleOutsideHours):
		return route.Stopped, "The environment is stopped outside its working hours."
	case schedule.Is(steading.ScheduleExpired):
		return route.Stopped, "The environment has expired."
	case schedule.Is(steading.ScheduleWaitingForRoom):
		return route.Blocked, obstacle
	case e.Task.Status.AtProvider.PausedAt != nil:
		return route.Starting, "The environment is paused for a backup."
	case slices.ContainsFunc(e.Releases, serves):
		return route.Running, e.crash()
	case obstacle != "":
		return route.Blocked, obstacle
	case slices.ContainsFunc(e.Releases, starts):
		return route.Starting, "The environment's containers are starting."
	default:
		return route.Starting, "Preparing to start the environment."
	}
}

// obstacle returns the reason why the environment cannot start, and its text for visitors. Both are empty if there is none.
func (e *Environment) obstacle() (reason, message string) {
	if s := e.Placement.Status.AtProvider.Schedule; s.Is(steading.ScheduleWaitingForRoom) {
		return string(s.State), "The tenant does not have enough free quota."
	}
	for _, r := range e.Releases {
		if cause := causeOf(r.Status.AtProvider); cause != "" {
			return r.Status.AtProvider.Reason, cause
		}
	}
	return "", ""
}

// crash returns the text for visitors if a container of a deployed Release keeps crashing, and otherwise "". Requests are still forwarded,
// because the other containers may respond.
func (e *Environment) crash() string {
	for _, r := range e.Releases {
		if seen := r.Status.AtProvider; seen.Reason == string(steading.ReasonContainerCrashing) && seen.State != v1alpha1.ReleaseRolledBack {
			return causes[seen.Reason]
		}
	}
	return ""
}

func starts(r v1alpha1.Release) bool {
	return r.Status.AtProvider.State == v1alpha1.ReleaseRollingOut || r.Spec.ForProvider.Power == steading.PowerRunning && framework.Behind(&r)
}

func serves(r v1alpha1.Release) bool {
	d := r.Status.AtProvider.Deployed
	return r.Spec.ForProvider.Power == steading.PowerRunning && d != nil && d.Power == steading.PowerRunning
}

// causes maps a Release's reason to a message that explains why the start is blocked.
var causes = map[string]string{
	string(steading.ReasonImagePull):         "The environment's image cannot be pulled.",
	string(steading.ReasonContainerCrashing): "A container keeps crashing.",
	string(steading.ReasonQuotaExceeded):     "The environment needs more resources than its size allows.",
	string(steading.ReasonUnschedulable):     "No node has capacity for the environment yet.",
	string(steading.ReasonVolumeUnbound):     "The cluster has not provisioned the environment's volumes.",
}

func causeOf(o v1alpha1.ReleaseObservation) string {
	if o.State == v1alpha1.ReleaseFailed || o.State == v1alpha1.ReleaseRolledBack {
		return cmp.Or(causes[o.Reason], "The environment failed to start.")
	}
	return causes[o.Reason]
}
