package gateconfig

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
)

func TestTheGatesRouteReflectsTheEnvironmentsState(t *testing.T) {
	const log = "password=hunter2"
	in := func(state steading.ScheduleState, gate v1alpha1.EdgeGate) func(*Environment) {
		return func(e *Environment) {
			e.Placement.Status.AtProvider.Schedule, e.Gate = &steading.ScheduleStatus{State: state, Message: log}, &gate
		}
	}
	release := func(state v1alpha1.ReleaseState, reason string, deployed steading.Power) func(*Environment) {
		return func(e *Environment) {
			r := v1alpha1.Release{}
			r.Spec.ForProvider.Power = steading.PowerRunning
			r.Status.AtProvider = v1alpha1.ReleaseObservation{State: state, Reason: reason, Message: log, Deployed: &v1alpha1.Deployed{Power: deployed}}
			e.Releases = append(e.Releases, r)
		}
	}
	wakes, always := v1alpha1.EdgeGate{Wake: true}, v1alpha1.EdgeGate{Wake: true, WakeOutsideHours: true}
	for name, tc := range map[string]struct {
		edit func(*Environment)
		want route.State
	}{
		"idle":                       {in(steading.ScheduleIdle, wakes), route.Asleep},
		"idle, without waking":       {in(steading.ScheduleIdle, v1alpha1.EdgeGate{}), route.Stopped},
		"outside its hours":          {in(steading.ScheduleOutsideHours, wakes), route.Stopped},
		"outside its hours, allowed": {in(steading.ScheduleOutsideHours, always), route.Asleep},
		"expired":                    {in(steading.ScheduleExpired, always), route.Stopped},
		"without room":               {in(steading.ScheduleWaitingForRoom, wakes), route.Blocked},
		"stopped by an owner": {func(e *Environment) {
			in(steading.ScheduleOutsideHours, always)(e)
			e.Placement.Spec.ForProvider.Request.Stopped = true
		}, route.Stopped},
		"starting":              {release(v1alpha1.ReleaseRollingOut, "RollingOut", steading.PowerStopped), route.Starting},
		"crashing at a start":   {release(v1alpha1.ReleaseRollingOut, "ContainerCrashing", steading.PowerStopped), route.Blocked},
		"a start rolled back":   {release(v1alpha1.ReleaseRolledBack, "RolledBack", steading.PowerStopped), route.Blocked},
		"an upgrade that hangs": {release(v1alpha1.ReleaseRollingOut, "ImagePull", steading.PowerRunning), route.Running},
	} {
		e := &Environment{}
		tc.edit(e)
		if r := e.Route(); r.State != tc.want || (r.Reason != "") != (tc.want == route.Blocked) || strings.Contains(r.Message, log) {
			t.Errorf("%s: got %s, %q, %q, want %s and no word of a condition", name, r.State, r.Reason, r.Message, tc.want)
		}
	}
}

func TestACrashAfterTheStartIsNamedAndRequestsAreStillForwarded(t *testing.T) {
	for state, want := range map[v1alpha1.ReleaseState]string{v1alpha1.ReleaseFailed: "A container keeps crashing.", v1alpha1.ReleaseRolledBack: ""} {
		release := v1alpha1.Release{}
		release.Spec.ForProvider.Power = steading.PowerRunning
		release.Status.AtProvider = v1alpha1.ReleaseObservation{State: state, Reason: "ContainerCrashing", Deployed: &v1alpha1.Deployed{Power: steading.PowerRunning}}
		if r := (&Environment{Releases: []v1alpha1.Release{release}}).Route(); r.State != route.Running || r.Message != want {
			t.Errorf("%s: got %s and %q, want Running and %q", state, r.State, r.Message, want)
		}
	}
}

func TestURLsStayBlockedUntilTheWorkloadsResume(t *testing.T) {
	task := &v1alpha1.Task{ObjectMeta: metav1.ObjectMeta{UID: "task"}}
	want := func(when, id string) {
		t.Helper()
		if got := Restore(task); got != id {
			t.Errorf("%s: got %q, want %q", when, got, id)
		}
	}
	task.Spec.ForProvider.Hold = &v1alpha1.Hold{}
	want("in an export", "")
	task.Spec.ForProvider.Hold.Closed = true
	want("before the pause", "task")
	task.Status.AtProvider.PausedAt, task.Status.AtProvider.Ended = &metav1.Time{}, &v1alpha1.TaskEnd{}
	want("while the hold is lifted", "task")
	task.Status.AtProvider.PausedAt = nil
	want("afterwards", "")
}
