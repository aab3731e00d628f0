package placement

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Decide decides all pending requests, oldest claim first; each grant counts against the later requests. Plans come last. It returns
// one decision per applicant, in the applicants' order.
func Decide(s State) []Decision {
	t := tallyOf(s)
	decisions := make([]Decision, len(s.Applicants))
	for i, a := range s.Applicants {
		decisions[i] = Decision{UID: a.UID, Held: a.Held, Schedule: a.Schedule}
	}
	for _, i := range t.order() {
		a := s.Applicants[i]
		if a.Paused || !a.pending() && !a.Request.DryRun {
			continue
		}
		if t.Unknown {
			decisions[i].Undecided = true
			continue
		}
		v := t.judge(s.subject(a, func(j int) *Holding { return decisions[j].Held }))
		switch {
		case v.undecided && a.Request.DryRun:
			decisions[i].Undecided = true
		case v.undecided:
			t.replace(a, a.undecided(v.grant))
			decisions[i].Undecided = true
		case a.Request.DryRun:
			decisions[i].Plan = v.plan()
		case v.refusal != nil:
			decisions[i].Refusal = v.refusal
		default:
			decisions[i].Held = a.granted(v.grant)
			t.replace(a, decisions[i].Held)
		}
	}
	return decisions
}

// tally tracks the tenant's usage while Decide runs.
type tally struct {
	State
	// environments that count against the limit.
	environments int
	// leaving environments are being deleted and do not count against the limit.
	leaving int
	// places counts environments by context.
	places map[string]int
	// sized counts the environments that have a size. Their usage is total, of which kept is reserved beyond their grants.
	sized       int
	total, kept steading.Resources
}

func tallyOf(s State) *tally {
	none := *steading.MustResources("0", "0", "0")
	t := &tally{State: s, places: map[string]int{}, total: none, kept: none}
	for _, a := range s.Applicants {
		if a.Leaving {
			t.leaving++
		}
		if a.Held == nil {
			continue
		}
		if !a.Leaving {
			t.environments++
		}
		t.take(a.Held)
	}
	return t
}

func (t *tally) take(h *Holding) {
	if at := h.Grant.Context; at != "" {
		t.places[at]++
	}
	if counts := h.counts(); counts != nil {
		t.total, t.kept = t.total.Add(*counts), t.kept.Add(h.kept())
		t.sized++
	}
}

func (t *tally) giveBack(h *Holding) {
	if at := h.Grant.Context; at != "" {
		t.places[at]--
	}
	if counts := h.counts(); counts != nil {
		t.total, t.kept = less(t.total, *counts), less(t.kept, h.kept())
		t.sized--
	}
}

// replace swaps the applicant's current holding for h.
func (t *tally) replace(a Applicant, h *Holding) {
	if a.Held == nil {
		t.environments++
	} else {
		t.giveBack(a.Held)
	}
	t.take(h)
}

// granted returns the holding for a new grant. The previous size stays reserved until it is known to be unused, because lowering a
// quota evicts nothing.
func (a Applicant) granted(g v1alpha1.Grant) *Holding {
	h := &Holding{Grant: g, Request: a.Request}
	if a.Held != nil {
		h.Grant.GivenBack = a.givenBack()
		h.reserve(a.Held.counts())
	}
	return h
}

// undecided returns the provisional holding of an applicant whose lookups are pending. It covers both the request and the current
// grant, which a refusal would keep.
func (a Applicant) undecided(g v1alpha1.Grant) *Holding {
	if a.Held == nil {
		return &Holding{Grant: g}
	}
	if at := a.Held.Grant.Context; at != "" {
		g.Context = at
	}
	g.Caps = larger(a.Held.Grant.Caps, g.Caps)
	return a.granted(g)
}

// larger returns the maximum of each resource. Either argument may be nil.
func larger(a, b *steading.Resources) *steading.Resources {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	most := a.Max(*b)
	return &most
}

// order is the order of decision: by the age of the claim, then by name; plans last.
func (t *tally) order() []int {
	order := make([]int, len(t.Applicants))
	for i := range order {
		order[i] = i
	}
	slices.SortStableFunc(order, func(i, j int) int {
		a, b := t.Applicants[i], t.Applicants[j]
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

// verdict is a grant or a refusal, with the steps that led to it. An undecided verdict is a grant that still lacks a chart or image.
type verdict struct {
	grant     v1alpha1.Grant
	refusal   *v1alpha1.Refusal
	undecided bool
	steps     []string
}

// plan formats the verdict for status.plan.
func (v *verdict) plan() []string {
	if v.refusal != nil {
		return append(v.steps, fmt.Sprintf("refuse (%s): %s", v.refusal.Reason, v.refusal.Message))
	}
	return v.steps
}

func (v *verdict) step(format string, args ...any) {
	v.steps = append(v.steps, fmt.Sprintf(format, args...))
}

// judge applies the admission rules in their documented order, and stops at the first refusal.
func (t *tally) judge(a Applicant) verdict {
	v := verdict{}
	if v.refusal = t.closed(); v.refusal != nil {
		return v
	}
	if record(a.Request) {
		return t.judgeRecord(a, v)
	}
	type check func(Applicant, *verdict) *v1alpha1.Refusal
	rules := []check{t.place, t.limit, t.docker, t.workspace, t.components, t.resources, t.defaultMemory, t.share, t.chart}
	if t.onMachine(a) {
		rules = []check{t.place, t.limit, needsCluster, t.allowImage, t.resources, container}
	}
	for _, rule := range rules {
		if v.refusal = rule(a, &v); v.refusal != nil {
			return v
		}
	}
	return v
}

// judgeRecord counts an environment that is not deployed.
func (t *tally) judgeRecord(a Applicant, v verdict) verdict {
	if v.refusal = t.limit(a, &v); v.refusal == nil {
		v.step("register %s; nothing is deployed", names.Environment(t.Tenant, a.Environment))
	}
	return v
}
