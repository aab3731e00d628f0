package placement

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/window"
)

// notice is the minimum warning before an expiry.
const notice = 24 * time.Hour

const howToWake = "to start it now, set the annotation " + names.AnnotationAwakeUntil + " to the time until which you need it"

// A timetable holds the inputs that decide whether an environment may run now.
type timetable struct {
	request v1alpha1.Request
	policy  steading.EnvironmentPolicy
	// before is what was decided last, or nil.
	before *steading.ScheduleStatus
	// changed is whether the request has changed since.
	changed bool
	// idle is whether the runtime reports that nobody has used it for long enough.
	idle         bool
	created, now time.Time
}

// decide returns the schedule's status and the time of its next change. The status is nil without a schedule, and the time is zero if
// no change is due.
func (t *timetable) decide() (*steading.ScheduleStatus, time.Time) {
	s := t.before.DeepCopy()
	var next time.Time
	switch {
	case s.Is(steading.ScheduleExpired):
		return s, next
	case !t.request.DryRun: // A plan changes nothing, not even an announced expiry.
		s, next = t.power()
	}
	if s == nil || s.ExpiresAt == nil {
		return s, next
	}
	end := s.ExpiresAt.Time
	if !t.now.Before(end) {
		return &steading.ScheduleStatus{
			State: steading.ScheduleExpired, Since: *s.ExpiresAt, ExpiresAt: s.ExpiresAt,
			Message: "expired at " + end.UTC().Format(time.RFC3339) + "; for a new, empty environment, delete the claim and apply it again",
		}, time.Time{}
	}
	if s.Expiring = end.Sub(t.now) <= notice; !s.Expiring {
		end = end.Add(-notice)
	}
	return s, earliest(next, end)
}

// schedule returns the claim's schedule with the tenant's defaults and limits applied.
func (t *timetable) schedule() v1alpha1.ScheduleRequest {
	s, defaults := *cmp.Or(t.request.Schedule, &v1alpha1.ScheduleRequest{}), cmp.Or(t.policy.Defaults, &steading.Schedule{})
	if len(s.Hours) == 0 {
		s.Hours = defaults.Hours
	}
	if s.ExpireAt == nil {
		s.ExpireAfter = cmp.Or(s.ExpireAfter, defaults.ExpireAfter)
	}
	s.StopAfterIdle = atMost(cmp.Or(s.StopAfterIdle, defaults.StopAfterIdle), t.policy.MaxIdle)
	s.ExpireAfter = atMost(s.ExpireAfter, t.policy.MaxAge)
	return s
}

// atMost is the shorter period. An empty one is endless.
func atMost(p, limit steading.Period) steading.Period {
	if p == "" || limit != "" && limit.Duration() < p.Duration() {
		return limit
	}
	return p
}

// power decides as if the environment had not expired.
func (t *timetable) power() (*steading.ScheduleStatus, time.Time) {
	asked := t.schedule()
	s := &steading.ScheduleStatus{State: steading.ScheduleAwake, StopAfterIdle: asked.StopAfterIdle, ExpiresAt: t.expiry(asked)}
	if len(asked.Hours) == 0 && s.StopAfterIdle == "" && s.ExpiresAt == nil {
		return nil, time.Time{}
	}
	hours, awake, err := parse(asked, t.now)
	var opens, closes time.Time
	for _, w := range hours {
		until, _ := w.Open(t.now)
		opens, closes = earliest(opens, w.Next(t.now)), earliest(closes, until)
	}
	next := earliest(opens, closes)
	switch {
	case err != nil:
		s.Problem = err.Error() + "; until that is corrected, hours and idleness stop nothing"
	case awake.After(t.now):
		next = awake
	case len(hours) > 0 && closes.IsZero():
		s.State, s.Message = steading.ScheduleOutsideHours, "stopped outside its hours, until "+opens.Format(time.RFC3339)+"; "+howToWake
	case s.StopAfterIdle != "" && t.sleeps(hours):
		s.State, s.Message = steading.ScheduleIdle, fmt.Sprintf("stopped after %s without use; %s", s.StopAfterIdle, howToWake)
	}
	if t.request.Stopped {
		s.Message = "" // Neither its hours nor the annotation would start it.
	}
	s.Since = since(t.before, s.State, t.now)
	return s, next
}

// sleeps reports whether idleness stops the environment. It stays stopped until the request changes or its hours next begin.
func (t *timetable) sleeps(hours []window.Window) bool {
	switch {
	case t.changed, t.request.Stopped:
		return false
	case t.before.Is(steading.ScheduleIdle):
		return !slices.ContainsFunc(hours, func(w window.Window) bool { return !w.Next(t.before.Since.Time).After(t.now) })
	default:
		return t.idle
	}
}

// expiry returns when the environment expires, or nil. An expiry is never set or moved to less than a day from now.
func (t *timetable) expiry(s v1alpha1.ScheduleRequest) *metav1.Time {
	var due time.Time
	if age := s.ExpireAfter.Duration(); age > 0 {
		due = t.created.Add(age)
	}
	if s.ExpireAt != nil {
		due = earliest(due, s.ExpireAt.Time)
	}
	if due.IsZero() {
		return nil
	}
	soonest := t.now.Add(notice)
	if t.before != nil && t.before.ExpiresAt != nil {
		soonest = earliest(soonest, t.before.ExpiresAt.Time)
	}
	if due.Before(soonest) {
		due = soonest
	}
	return &metav1.Time{Time: due.Truncate(time.Second)}
}

// parse validates the hours and the awake-until annotation, which the API server cannot check.
func parse(s v1alpha1.ScheduleRequest, now time.Time) (hours []window.Window, awake time.Time, err error) {
	for i, h := range s.Hours {
		w, err := window.Parse(h)
		if err == nil && w.Next(now).IsZero() {
			err = fmt.Errorf("start %q never comes", h.Start)
		}
		if err != nil {
			return nil, awake, fmt.Errorf("cannot use hours[%d] of the environment, or of its Tenant's defaults: %w", i, err)
		}
		hours = append(hours, w)
	}
	if s.AwakeUntil != "" {
		if awake, err = time.Parse(time.RFC3339, s.AwakeUntil); err != nil {
			return nil, awake, fmt.Errorf("annotation %s is %q, and not a time such as 2027-01-31T18:00:00Z", names.AnnotationAwakeUntil, s.AwakeUntil)
		}
	}
	return hours, awake, nil
}

// since returns when the current state began.
func since(before *steading.ScheduleStatus, state steading.ScheduleState, now time.Time) metav1.Time {
	if before.Is(state) {
		return before.Since
	}
	return metav1.NewTime(now.Truncate(time.Second))
}

// earliest returns the earlier time. Zero means never.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
