package admission

import (
	"cmp"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Decide decides all pending requests, oldest claim first; each grant counts against the later requests. Dry runs are decided last. It
// returns one decision per applicant, in the applicants' order.
func Decide(s State) []Decision {
	d := newDecider(s)
	decisions := make([]Decision, len(s.Applicants))
	for i, a := range s.Applicants {
		decisions[i] = Decision{UID: a.UID, Granted: a.Granted, Schedule: a.Schedule}
	}
	awaitsBuilders := false
	for _, i := range d.order() {
		a := s.Applicants[i]
		if a.Paused || !d.needsDecision(a) {
			continue
		}
		if d.Unknown {
			decisions[i].Undecided = true
			continue
		}
		v := d.deciderFor(a).evaluate(s.subject(a, func(j int) *Allocation { return decisions[j].Granted }))
		switch {
		case v.undecided && a.Request.DryRun:
			decisions[i].Undecided = true
		case v.undecided:
			d.replace(a, a.undecided(v.grant))
			decisions[i].Undecided = true
		case a.Request.DryRun:
			decisions[i].Plan = v.plan()
			decisions[i].PlanVerdict = v.planVerdict()
			decisions[i].PlannedContext = v.grant.Context
		case v.stopping:
			// The applicant retains its grant, and is decided again once it has stopped.
		case v.refusal != nil:
			decisions[i].Refusal = v.refusal
			awaitsBuilders = awaitsBuilders || v.awaitsBuilders
		default:
			decisions[i].Granted = a.allocate(v.grant)
			d.replace(a, decisions[i].Granted)
		}
	}
	if awaitsBuilders {
		shortened := d.shortenIdlePeriods()
		for i, decision := range decisions {
			decisions[i].Schedule = cmp.Or(shortened[decision.UID], decision.Schedule)
		}
	}
	return decisions
}

// A decider applies the rules of admission, and tracks the tenant's usage while it does.
type decider struct {
	State
	// environments and builders are the counts that are checked against maxEnvironments.
	environments, builders int
	// leaving counts the environments that are being deleted. They do not count against maxEnvironments.
	leaving int
	// places is the number of environments on each context, by context name.
	places map[string]int
	// sized is the number of environments that have a size. total is the sum of their quota usage. excess is the part of total that is
	// reserved beyond their granted sizes.
	sized         int
	total, excess steading.Resources
	// extended is the allocated amount of each extended resource.
	extended map[string]int64
	// held maps the UID of each applicant that has an allocation to that allocation.
	held map[types.UID]*Allocation
}

func newDecider(s State) *decider {
	none := *steading.MustResources("0", "0", "0")
	d := &decider{State: s, places: map[string]int{}, total: none, excess: none, extended: map[string]int64{}, held: map[types.UID]*Allocation{}}
	for _, a := range s.Applicants {
		if a.Leaving {
			d.leaving++
		}
		if a.Granted == nil {
			continue
		}
		if !a.Leaving {
			*d.counted(a)++
		}
		d.take(a.Granted)
		d.held[a.UID] = a.Granted
	}
	return d
}

func (d *decider) take(h *Allocation) {
	if at := h.Grant.Context; at != "" && h.Grant.Builder == nil {
		d.places[at]++
	}
	if counts := h.Counts(); counts != nil {
		d.total, d.excess = d.total.Add(*counts), d.excess.Add(h.excess())
		d.sized++
	}
	for name, amount := range h.Extended() {
		d.extended[name] += amount
	}
}

func (d *decider) giveBack(h *Allocation) {
	if at := h.Grant.Context; at != "" && h.Grant.Builder == nil {
		d.places[at]--
	}
	if counts := h.Counts(); counts != nil {
		d.total, d.excess = subtract(d.total, *counts), subtract(d.excess, h.excess())
		d.sized--
	}
	for name, amount := range h.Extended() {
		d.extended[name] -= amount
	}
}

// replace updates the tenant's usage to count h instead of the applicant's current allocation.
func (d *decider) replace(a Applicant, h *Allocation) {
	if a.Granted == nil {
		*d.counted(a)++
	} else {
		d.giveBack(a.Granted)
	}
	d.take(h)
	d.held[a.UID] = h
}

// allocate returns the allocation for a new grant. Lowering a namespace's quota evicts no pods, so the previous size stays reserved until
// it is known to be unused. On a cluster, a stopped environment keeps that reservation too, because its namespace has the previous size
// until the Boundary is lowered, and a start could be rolled back to that size.
func (a Applicant) allocate(g v1alpha1.Grant) *Allocation {
	h := &Allocation{Grant: g, Request: a.Request}
	if a.Granted == nil {
		return h
	}
	h.Grant.GivenBack = a.givenBack()
	if a.Granted.Grant.OnMachine() {
		h.Reserve(a.Granted.Counts())
	} else {
		h.Reserve(a.Granted.full())
	}
	return h
}

// undecided returns the provisional allocation of an applicant whose lookups are pending. The allocation covers both the request and the
// current grant, because the current grant stays in effect if the request is refused.
func (a Applicant) undecided(g v1alpha1.Grant) *Allocation {
	if a.Granted == nil {
		return &Allocation{Grant: g}
	}
	if at := a.Granted.Grant.Context; at != "" {
		g.Context = at
	}
	g.Caps = larger(a.Granted.Grant.Caps, g.Caps)
	g.Class = cmp.Or(a.Granted.Grant.Class, g.Class)
	return a.allocate(g)
}

// larger returns the maximum of each resource. Either argument may be nil.
func larger(a, b *steading.Resources) *steading.Resources {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	most := a.Max(*b)
	return &most
}

// order returns the applicants' indexes in the order in which they are decided: by the age of the claim, then by name, with dry runs last.
func (d *decider) order() []int {
	order := make([]int, len(d.Applicants))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int {
		a, b := d.Applicants[i], d.Applicants[j]
		return cmp.Or(
			after(a.Request.DryRun, b.Request.DryRun),
			a.Claimed.Compare(b.Claimed),
			cmp.Compare(a.Environment, b.Environment),
			cmp.Compare(a.UID, b.UID),
		)
	})
	return order
}

func after(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	default:
		return -1
	}
}

// evaluation holds a grant or a refusal, and the steps that led to it. If undecided is set, the grant's chart or image is not resolved yet.
type evaluation struct {
	grant     v1alpha1.Grant
	refusal   *v1alpha1.Refusal
	undecided bool
	// stopping is true if the refusal applies only until a stop in progress completes.
	stopping bool
	// awaitsBuilders is true if the refusal applies only until the builders have stopped.
	awaitsBuilders bool
	steps          []string
}

// plan formats the evaluation for status.plan.
func (v *evaluation) plan() []string {
	if v.refusal != nil {
		return append(v.steps, fmt.Sprintf("refuse (%s): %s", v.refusal.Reason, v.refusal.Message))
	}
	return v.steps
}

func (v *evaluation) planVerdict() *steading.PlanVerdict {
	if v.refusal != nil {
		return &steading.PlanVerdict{Reason: v.refusal.Reason, Message: v.refusal.Message}
	}
	return &steading.PlanVerdict{Admitted: true}
}

func (v *evaluation) step(format string, args ...any) {
	v.steps = append(v.steps, fmt.Sprintf(format, args...))
}

// evaluate applies the admission rules in their documented order, and stops at the first refusal.
func (d *decider) evaluate(a Applicant) evaluation {
	v := evaluation{}
	if v.refusal = d.closed(); v.refusal != nil {
		return v
	}
	if IsRecord(a.Request) {
		return d.evaluateRecord(a, v)
	}
	v.applyRules(a, d.lastBackup, d.restriction, d.movesBetweenClusters)
	if d.OnMachine(a) {
		v.applyRules(a, d.place, d.limit, needsCluster, d.allowImage, d.resources, container)
		return v
	}
	v.applyRules(a, d.allowBuilder, d.allowClass, d.place, sameArchitecture, d.class)
	v.applyRules(a.withClass(v.grant.Class),
		d.limit, d.docker, d.workspace, d.services, d.components, d.resources, d.extendedResources, d.defaultMemory,
		d.share, d.chart, d.classNeedsStop)
	if a.Request.Builder && v.refusal != nil {
		v.refusal.Message = builderFields.Replace(v.refusal.Message)
	}
	return v
}

// applyRules applies rules in order until one returns a refusal.
func (v *evaluation) applyRules(a Applicant, rules ...func(Applicant, *evaluation) *v1alpha1.Refusal) {
	for _, rule := range rules {
		if v.refusal != nil {
			return
		}
		v.refusal = rule(a, v)
	}
}

// evaluateRecord evaluates an environment that is only a record (see IsRecord). A record counts against maxEnvironments, but nothing is
// deployed for it.
func (d *decider) evaluateRecord(a Applicant, v evaluation) evaluation {
	if v.refusal = d.limit(a, &v); v.refusal == nil {
		v.step("register %s; nothing is deployed", names.Environment(d.Tenant, a.Environment))
	}
	return v
}
