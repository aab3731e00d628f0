package admission

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// yieldAfter replaces the idle period of a builder whose CPU and memory an environment needs. A running build counts as activity, so the
// builder stops only between builds. The value is three times the shortest interval at which activity is measured.
const yieldAfter steading.Period = "15s"

// canYield reports whether an applicant is a builder that holds CPU and memory, and that stops when it is idle.
func (d *decider) canYield(a Applicant) bool {
	held := d.held[a.UID]
	return held != nil && held.Grant.Builder != nil && !held.Grant.GivenBack && held.Counts() != nil && !a.Paused && a.Seen.Unmeasured == ""
}

// withoutBuilders returns a copy of the decider whose usage is what it would be after all builders that can yield have stopped. The
// builders' storage still counts.
func (d *decider) withoutBuilders() *decider {
	after := *d
	for _, a := range d.Applicants {
		if d.canYield(a) {
			counts := d.held[a.UID].Counts()
			after.total = subtract(after.total, steading.Resources{CPU: counts.CPU, Memory: counts.Memory})
		}
	}
	return &after
}

// totalOrBuilders checks the tenant's total quota as [decider.tenantTotal] does. If stopping the builders would free enough quota, the
// environment waits for them to stop instead of being refused for exceeding the total.
func (d *decider) totalOrBuilders(a Applicant, want steading.Resources, v *evaluation) *v1alpha1.Refusal {
	refusal := d.tenantTotal(a, want)
	if refusal == nil || a.Request.Builder || d.withoutBuilders().tenantTotal(a, want) != nil {
		return refusal
	}
	if a.Request.DryRun {
		v.step("stop %s when no build is running, to free quota", d.matchingNames(d.canYield))
		return nil
	}
	v.awaitsBuilders = true
	return refuse(steading.ReasonWaitingForBuilder, "%s", d.buildersStop())
}

func (d *decider) buildersStop() string {
	return fmt.Sprintf("the quota that this environment needs is used by %s; a builder stops when it has had no build for %s", d.matchingNames(d.canYield), yieldAfter)
}

// shortenIdlePeriods returns a schedule with a shortened idle period for each builder that can yield. These schedules apply while an
// environment waits for the builders' quota.
func (d *decider) shortenIdlePeriods() map[types.UID]*steading.ScheduleStatus {
	schedules := map[types.UID]*steading.ScheduleStatus{}
	for _, a := range d.Applicants {
		if d.canYield(a) && a.Schedule != nil {
			s := a.Schedule.DeepCopy()
			s.StopAfterIdle = atMost(s.StopAfterIdle, yieldAfter)
			schedules[a.UID] = s
		}
	}
	return schedules
}

// stopBuildersFor shortens the builders' idle periods if stopping the builders would free enough quota for the environment to start. It
// reports whether it shortened them.
func (s *State) stopBuildersFor(a Applicant, d *decider) bool {
	if a.Request.Builder || d.noRoom(a) == "" || d.withoutBuilders().noRoom(a) != "" {
		return false
	}
	for uid, schedule := range d.shortenIdlePeriods() {
		i := slices.IndexFunc(s.Applicants, func(b Applicant) bool { return b.UID == uid })
		s.Applicants[i].Schedule = schedule
	}
	return true
}
