package admission

import (
	"cmp"
	"fmt"
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Stopped reports whether the claim or its schedule requires zero replicas.
func (a Applicant) Stopped() bool { return a.Request.Stopped || a.Schedule.Stops() }

// expired reports whether the environment has expired. It remains an applicant until its data is deleted.
func (a Applicant) expired() bool { return a.Schedule.Is(steading.ScheduleExpired) }

// givenBack reports whether the applicant has released its CPU, memory and extended resources for other environments to use.
func (a Applicant) givenBack() bool { return a.Granted != nil && a.Granted.Grant.GivenBack }

// StopAndStart updates the allocations of environments that have stopped, are waiting to start, or have a chart that cannot be deployed.
// Call it before [Decide], so that starts take priority over new requests.
func (s *State) StopAndStart() {
	var starting []*Applicant
	for i := range s.Applicants {
		a := &s.Applicants[i]
		if s.mustLeaveChart(*a) {
			a.Granted.Grant.Chart = s.Chart.DeepCopy()
		}
		switch {
		case !a.Placed(), a.Paused:
		case a.expired() && a.Down:
			// An expired environment never starts again, so it needs no reservation under any policy. Its deletion can wait indefinitely
			// for a last backup.
			a.Granted.Grant.GivenBack = true
		case a.Leaving, a.Request.DryRun:
		case a.Stopped() && a.Down:
			// Modify a copy of the grant. The Ledger shares the pointers in the original, and is later compared with the result to detect
			// changes.
			g := a.Granted.Grant.DeepCopy()
			g.GivenBack = g.GivenBack || s.PolicyFor(a.Request).WhileStopped == steading.StoppedGiveBack
			if w := g.Workspace; w != nil && w.NextShare != nil {
				w.Share, w.NextShare = *w.NextShare, nil
			}
			if s.takesNewerChart(*a) {
				g.Chart = s.Chart.DeepCopy()
			}
			a.Granted.Grant = *g
		case !a.Stopped() && a.givenBack():
			starting = append(starting, a)
		}
	}
	slices.SortFunc(starting, func(a, b *Applicant) int {
		return cmp.Or(a.Queued.Compare(b.Queued.Time), cmp.Compare(a.Environment, b.Environment))
	})
	s.start(starting)
}

// start grants CPU and memory again to the environments that wait to start, in queue order. An applicant that does not fit blocks the
// applicants behind it, with two exceptions:
//
//   - The applicant needs more than the tenant's whole total.
//   - The applicant waits for an extended resource, which most other applicants do not need.
func (s *State) start(queue []*Applicant) {
	d, ahead := newDecider(*s), ""
	for _, a := range queue {
		why, extended, quota := d.noRoom(*a), d.noExtendedRoom(*a), "total"
		switch caps, budget := a.Granted.full(), s.Quota.Total; {
		case extended != "":
			why, quota = extended, "extendedResources"
		case why == "" && ahead == "":
			d.giveBack(a.Granted)
			a.Granted.Grant.GivenBack = false
			d.take(a.Granted)
			continue
		case why == "":
			why = "environment " + ahead + " is ahead in the queue for quota"
		case caps.CPU.Cmp(budget.CPU) <= 0 && caps.Memory.Cmp(budget.Memory) <= 0:
			ahead = cmp.Or(ahead, a.Environment)
		}
		a.Schedule = cmp.Or(a.Schedule, &steading.ScheduleStatus{})
		a.Schedule.State, a.Schedule.Since = steading.ScheduleWaitingForRoom, a.Queued
		a.Schedule.Message = "waiting to start: " + why +
			"; stop another environment, or ask the operator to raise the Tenant's spec.quota." + quota
		if extended == "" && s.stopBuildersFor(*a, d) {
			a.Schedule.Message = "waiting to start: " + d.buildersStop()
		}
	}
}

// noRoom returns a message if the tenant has too little free CPU or memory quota to start the environment, and "" otherwise.
func (d *decider) noRoom(a Applicant) string {
	for _, name := range []string{"cpu", "memory"} {
		needs, budget, used := amountOf(*a.Granted.full(), name), amountOf(*d.Quota.Total, name), amountOf(d.total, name)
		if needs.Cmp(minus(budget, used)) > 0 {
			return fmt.Sprintf("the environment needs %s %s, and %s of the tenant's %s are used by %s", name, formatQuantity(needs), formatQuantity(used), formatQuantity(budget), d.holders())
		}
	}
	return ""
}

// holders names the first few environments that hold CPU and memory.
func (d *decider) holders() string {
	return d.matchingNames(func(a Applicant) bool { return a.Placed() && !a.givenBack() })
}
