package usage

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A timeline contains the reservations and the usage of one environment. Times are Unix seconds, and a nil reservation means that the
// environment does not exist.
type timeline struct {
	uid           types.UID
	name, context string
	// person is the user to whom the environment belonged at its last event.
	person string
	// before is the reservation at the start of the first day.
	before *v1alpha1.Reservation
	// changes is sorted by time, with at most one change per second.
	changes []change
	// used holds the sampled usage, keyed by the start of the day.
	used map[int64]*v1alpha1.SampledUse
}

type change struct {
	at    int64
	holds *v1alpha1.Reservation
}

// read adds one day to the timeline. Days must be read in chronological order. e.Held is used only for the first day, because an event that
// arrives late may change the Held of later days.
func (l *timeline) read(d *v1alpha1.UsageDaySpec, e *v1alpha1.EnvironmentDay, first bool) {
	if first {
		l.before = reservation(d, e.Held)
	}
	l.person = e.Person
	for _, c := range e.Changes {
		l.set(d.Start.Unix()+c.Second, reservation(d, c.Holds))
	}
	if e.Used != nil {
		l.used[d.Start.Unix()] = e.Used.DeepCopy()
	}
}

// reservation returns the reservation at the given position in d.Reservations, starting at 1, or nil if there is none.
func reservation(d *v1alpha1.UsageDaySpec, number int) *v1alpha1.Reservation {
	if number < 1 || number > len(d.Reservations) {
		return nil
	}
	return &d.Reservations[number-1]
}

func (l *timeline) find(at int64) (index int, found bool) {
	return slices.BinarySearchFunc(l.changes, at, func(c change, at int64) int { return cmp.Compare(c.at, at) })
}

func (l *timeline) set(at int64, holds *v1alpha1.Reservation) {
	if i, found := l.find(at); found {
		l.changes[i].holds = holds
	} else {
		l.changes = slices.Insert(l.changes, i, change{at, holds})
	}
}

// heldUntil returns the environment's reservation in the second before a time.
func (l *timeline) heldUntil(at int64) *v1alpha1.Reservation {
	if i, _ := l.find(at); i > 0 {
		return l.changes[i-1].holds
	}
	return l.before
}

func (l *timeline) count(events []*v1alpha1.UsageEventSpec, policy steading.StoppedPolicy) {
	slices.SortStableFunc(events, func(a, b *v1alpha1.UsageEventSpec) int { return cmp.Compare(a.Time.Unix(), b.Time.Unix()) })
	// Take the person from the last event only if no later change is recorded: the event behind a later change may have been pruned.
	if last := events[len(events)-1]; len(l.changes) == 0 || last.Time.Unix() >= l.changes[len(l.changes)-1].at {
		l.person = last.Person
	}
	for len(events) > 0 {
		at, n := events[0].Time.Unix(), 1
		for n < len(events) && events[n].Time.Unix() == at {
			n++
		}
		// Keep the policy under which a stop was already counted, even if the tenant's policy has changed since.
		l.set(at, after(l.heldUntil(at), events[:n], cmp.Or(policyShown(l.heldUntil(at+1)), policy)))
		events = events[n:]
	}
}

// policyShown infers the policy from a stopped reservation. It returns "" for any other reservation.
func policyShown(r *v1alpha1.Reservation) steading.StoppedPolicy {
	switch {
	case r == nil || !r.Stopped:
		return ""
	case r.Memory == 0:
		return steading.StoppedGiveBack
	default:
		return steading.StoppedKeep
	}
}

// after returns the reservation that results from events that occurred in the same second. Their order is unknown. Stops and starts
// alternate, however, so counting them determines whether the environment is stopped.
func after(before *v1alpha1.Reservation, events []*v1alpha1.UsageEventSpec, policy steading.StoppedPolicy) *v1alpha1.Reservation {
	stops, sized := 0, events[0]
	for _, e := range events {
		switch e.Transition {
		case v1alpha1.TransitionDeleted:
			return nil
		case v1alpha1.TransitionStopped:
			stops++
		case v1alpha1.TransitionStarted:
			stops--
		case v1alpha1.TransitionProvisioned:
			sized = e
		}
	}
	r := &v1alpha1.Reservation{Stopped: stops > 0 || stops == 0 && before != nil && before.Stopped}
	if sized.Caps == nil {
		return r
	}
	r.Storage = sized.Caps.Storage.Value()
	if r.Stopped && cmp.Or(sized.WhileStopped, policy) == steading.StoppedGiveBack {
		return r
	}
	r.MilliCPU, r.Memory = sized.Caps.CPU.MilliValue(), sized.Caps.Memory.Value()
	if sized.ExtendedResources != nil {
		r.ExtendedResources = *sized.ExtendedResources
	}
	return r
}

func (l *timeline) sample(at int64, use v1alpha1.Use) {
	if held := l.heldUntil(at + 1); held == nil || held.Stopped {
		return
	}
	start := startOfDay(at)
	u := cmp.Or(l.used[start], &v1alpha1.SampledUse{})
	n := (at - start) / quarter
	if sampled(u, n) {
		return
	}
	for int64(len(u.Quarters)) <= n/8 {
		u.Quarters = append(u.Quarters, 0)
	}
	u.Quarters[n/8] |= 1 << (n % 8)
	u.Sum = v1alpha1.Use{MilliCPU: u.Sum.MilliCPU + use.MilliCPU, Memory: u.Sum.Memory + use.Memory}
	u.Peak = higher(u.Peak, use)
	l.used[start] = u
}

// sampled reports whether the nth quarter of an hour of the day has a sample.
func sampled(u *v1alpha1.SampledUse, n int64) bool {
	return u != nil && n/8 < int64(len(u.Quarters)) && u.Quarters[n/8]&(1<<(n%8)) != 0
}

func higher(a, b v1alpha1.Use) v1alpha1.Use {
	return v1alpha1.Use{MilliCPU: max(a.MilliCPU, b.MilliCPU), Memory: max(a.Memory, b.Memory)}
}

func (l *timeline) end(now int64) {
	if n := len(l.changes); n > 0 {
		now = max(now, l.changes[n-1].at+1) // The last change may come from another leader whose clock was ahead.
	}
	if l.heldUntil(now) != nil {
		l.set(now, nil)
	}
}

// markDays drops the changes that leave the reservation the same, such as a new version, and marks the days that have a remaining change or
// a sample.
func (l *timeline) markDays(days map[int64]bool) {
	held := l.before
	l.changes = slices.DeleteFunc(l.changes, func(c change) bool {
		unchanged := same(held, c.holds)
		held = c.holds
		return unchanged
	})
	for _, c := range l.changes {
		days[startOfDay(c.at)] = true
	}
	for start := range l.used {
		days[start] = true
	}
}

func same(a, b *v1alpha1.Reservation) bool {
	if a == nil || b == nil {
		return a == b
	}
	return a.Stopped == b.Stopped && a.MilliCPU == b.MilliCPU && a.Memory == b.Memory && a.Storage == b.Storage &&
		maps.Equal(a.ExtendedResources, b.ExtendedResources)
}

// write adds the environment's record to d, if the environment existed on that day.
func (l *timeline) write(d *v1alpha1.UsageDaySpec) {
	start := d.Start.Unix()
	e := v1alpha1.EnvironmentDay{Name: l.name, UID: l.uid, Context: l.context, Person: l.person, Held: number(d, l.heldUntil(start)), Used: l.used[start]}
	for i, _ := l.find(start); i < len(l.changes) && l.changes[i].at < start+day; i++ {
		e.Changes = append(e.Changes, v1alpha1.ReservationChange{Second: l.changes[i].at - start, Holds: number(d, l.changes[i].holds)})
	}
	if e.Held != 0 || len(e.Changes) > 0 {
		d.Environments = append(d.Environments, e)
	}
}

// number returns the position of r in d.Reservations, starting at 1, and appends r if it is not there. It returns 0 if r is nil.
func number(d *v1alpha1.UsageDaySpec, r *v1alpha1.Reservation) int {
	if r == nil {
		return 0
	}
	for i := range d.Reservations {
		if same(&d.Reservations[i], r) {
			return i + 1
		}
	}
	d.Reservations = append(d.Reservations, *r)
	return len(d.Reservations)
}
