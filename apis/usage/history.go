package usage

import (
	"cmp"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A History holds the reservations and the usage of one tenant name, starting from some day. If a Tenant was deleted and recreated, the
// History covers each Tenant that had the name. Counting an event twice has no effect, and recorded usage remains after its event is
// deleted.
type History struct {
	name    string
	tenants map[types.UID]*tenant
	// policy is the StoppedPolicy for events that do not record one.
	policy steading.StoppedPolicy
}

// A tenant is one of the Tenants that have had the history's name.
type tenant struct {
	uid     types.UID
	created *metav1.Time
	// first is the Unix time at which the first loaded day begins. It is zero if the history goes back to the tenant's creation.
	first int64
	// days is the set of days that have a UsageDay, keyed by the Unix time of the day's start.
	days         map[int64]bool
	environments map[types.UID]*timeline
	// pools holds the usage of runner pools, keyed by the Unix time of the day's start.
	pools map[int64]poolDays
}

// NewHistory returns a history that is initialized with the days that [Since] selects for a time. current is the Tenant that has the name
// now, or nil.
func NewHistory(name string, current *steading.Tenant, since time.Time, days []v1alpha1.UsageDay) *History {
	h := &History{name: name, tenants: map[types.UID]*tenant{}}
	if current != nil {
		h.tenant(current.UID).created, h.policy = current.CreationTimestamp.DeepCopy(), PolicyOf(current)
	}
	for _, d := range inOrder(days) {
		t, start := h.tenant(d.TenantUID), d.Start.Unix()
		t.created = cmp.Or(t.created, d.TenantCreated)
		// Leave t.first zero if the tenant's first day begins after the requested time. The tenant then has no earlier day, so its history
		// is complete.
		if len(t.days) == 0 && start <= since.Unix() {
			t.first = start
		}
		t.days[start] = true
		for i := range d.Environments {
			e := &d.Environments[i]
			t.timeline(e.UID, e.Name, e.Context).read(d, e, len(t.days) == 1)
		}
		for _, p := range d.Pools {
			have := t.pool(start, p.UID, p.Name)
			have.Seconds = slices.Clone(p.Seconds)
			have.Counted = slices.Clone(p.Counted)
		}
	}
	return h
}

// PolicyOf returns a tenant's policy for the resources of stopped environments.
func PolicyOf(t *steading.Tenant) steading.StoppedPolicy {
	if t.Spec.Environments == nil {
		return steading.StoppedKeep
	}
	return cmp.Or(t.Spec.Environments.WhileStopped, steading.StoppedKeep)
}

func inOrder(days []v1alpha1.UsageDay) []*v1alpha1.UsageDaySpec {
	specs := make([]*v1alpha1.UsageDaySpec, len(days))
	for i := range days {
		specs[i] = &days[i].Spec
	}
	slices.SortFunc(specs, func(a, b *v1alpha1.UsageDaySpec) int {
		return cmp.Or(cmp.Compare(a.Tenant, b.Tenant), cmp.Compare(a.TenantUID, b.TenantUID), a.Start.Compare(b.Start.Time))
	})
	return specs
}

func (h *History) tenant(uid types.UID) *tenant {
	if h.tenants[uid] == nil {
		h.tenants[uid] = &tenant{uid: uid, days: map[int64]bool{}, environments: map[types.UID]*timeline{}, pools: map[int64]poolDays{}}
	}
	return h.tenants[uid]
}

func (t *tenant) timeline(uid types.UID, name, context string) *timeline {
	if t.environments[uid] == nil {
		t.environments[uid] = &timeline{uid: uid, name: name, used: map[int64]*v1alpha1.SampledUse{}}
	}
	l := t.environments[uid]
	l.context = cmp.Or(l.context, context)
	return l
}

// Count adds events to the history. The events may be in any order. It skips events from before the first loaded day, because that day's
// initial state already includes them.
func (h *History) Count(events []v1alpha1.UsageEvent) {
	byEnvironment := map[*timeline][]*v1alpha1.UsageEventSpec{}
	for i := range events {
		e := &events[i].Spec
		if t := h.ownerOf(e); e.Time.Unix() >= max(t.first, 1) {
			l := t.timeline(e.Identity.UID, e.Identity.Environment, e.Context)
			byEnvironment[l] = append(byEnvironment[l], e)
		}
	}
	for l, of := range byEnvironment {
		l.count(of, h.policy)
	}
}

// ownerOf returns the tenant whose UID is in the event, or else the tenant that existed at the time of the event.
func (h *History) ownerOf(e *v1alpha1.UsageEventSpec) *tenant {
	if e.TenantUID != "" {
		return h.tenant(e.TenantUID)
	}
	return h.tenantAt(e.Time)
}

// tenantAt returns the last tenant that was created before a time.
func (h *History) tenantAt(at metav1.Time) *tenant {
	var last *tenant
	for _, t := range h.tenants {
		if t.created != nil && !at.Before(t.created) && (last == nil || last.created.Before(t.created)) {
			last = t
		}
	}
	if last == nil {
		return h.tenant("")
	}
	return last
}

// Sample adds a sample's measurements for the environments that were running at its time.
func (h *History) Sample(s v1alpha1.UsageSampleSpec) {
	at := s.Time.Truncate(SampleInterval).Unix()
	for _, t := range h.tenants {
		for _, e := range s.Environments {
			if l := t.environments[e.UID]; l != nil && at >= t.first {
				l.sample(at, e.Use)
			}
		}
	}
}

// End closes the reservations of environments that disappeared without an event, as after the recovery of a platform.
func (h *History) End(now time.Time, exists func(composite types.UID) bool) {
	for _, t := range h.tenants {
		for uid, l := range t.environments {
			if !exists(uid) {
				l.end(now.Unix())
			}
		}
	}
}

// Days returns the history as UsageDay objects without a namespace. Each tenant's days are sorted from oldest to newest.
func (h *History) Days() []v1alpha1.UsageDay {
	var all []v1alpha1.UsageDay
	for _, uid := range slices.Sorted(maps.Keys(h.tenants)) {
		all = append(all, h.tenants[uid].write(h.name)...)
	}
	return all
}

func (t *tenant) write(name string) []v1alpha1.UsageDay {
	timelines := slices.SortedFunc(maps.Values(t.environments), func(a, b *timeline) int {
		return cmp.Or(cmp.Compare(a.name, b.name), cmp.Compare(a.uid, b.uid))
	})
	for _, l := range timelines {
		l.markDays(t.days)
	}
	starts := slices.Sorted(maps.Keys(t.days))
	days := make([]v1alpha1.UsageDay, len(starts))
	for i, start := range starts {
		d, date, next := &days[i], time.Unix(start, 0), names.NoNextDay
		if i+1 < len(starts) {
			next = names.Day(time.Unix(starts[i+1], 0))
		}
		d.Name = names.UsageDay(name, string(t.uid), date)
		d.Labels = map[string]string{names.LabelTenant: name, names.LabelDay: names.Day(date), names.LabelNextDay: next}
		d.Spec = v1alpha1.UsageDaySpec{Tenant: name, TenantUID: t.uid, TenantCreated: t.created, Start: metav1.NewTime(date)}
		for _, l := range timelines {
			l.write(&d.Spec)
		}
		t.pools[start].write(&d.Spec)
	}
	return days
}
