package admission

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/timewindow"
)

// expiryNotice is the minimum time between announcing an environment's expiry and the expiry itself.
const expiryNotice = 24 * time.Hour

// maxLateness is how long after its announced time an expiry still happens without a new announcement.
const maxLateness = time.Hour

const howToWake = "to start it now, run kubectl steading start, or set the annotation " + names.AnnotationAwakeUntil +
	" to the time until which the environment should run"

// A Timetable holds the inputs that decide whether an environment may run now.
type Timetable struct {
	Request v1alpha1.Request
	Policy  steading.EnvironmentPolicy
	// Before is the previous schedule status, or nil.
	Before *steading.ScheduleStatus
	// Changed is true if the request has changed since Before was computed.
	Changed bool
	// Idle is true if the runtime reports that it has been unused for the idle period.
	Idle bool
	// Disposable is true for a preview and for the environment of a coding agent. Such an environment expires even if it is overdue.
	Disposable bool
	// Protected is true if the environment has deletion protection. Only the tenant's maxAge lets such an environment expire.
	Protected bool
	// Gate is the environment's gate configuration. Visited is the time of the last request through the gate.
	Gate         v1alpha1.EdgeGate
	Visited      time.Time
	Created, Now time.Time
}

// lateVisit is how long an environment without stopAfterIdle keeps running after an HTTP request outside its scheduled hours.
const lateVisit = time.Hour

// Decide returns the schedule status and the time of its next change. The status is nil if the environment has no schedule. The time is
// zero if no change is due.
func (t *Timetable) Decide() (*steading.ScheduleStatus, time.Time) {
	s := t.Before.DeepCopy()
	var next time.Time
	switch {
	case s.Is(steading.ScheduleExpired):
		return s, next
	case !t.Request.DryRun: // A dry run changes nothing, not even an announced expiry.
		s, next = t.runState()
	}
	if s == nil || s.ExpiresAt == nil {
		return s, next
	}
	t.announceAgain(s)
	end := s.ExpiresAt.Time
	if !t.Now.Before(end) {
		return &steading.ScheduleStatus{
			State: steading.ScheduleExpired, Since: *s.ExpiresAt, ExpiresAt: s.ExpiresAt,
			Message: "expired at " + end.UTC().Format(time.RFC3339) + "; for a new, empty environment, delete the claim and apply it again",
		}, time.Time{}
	}
	s.Expiring = end.Sub(t.Now) <= expiryNotice
	if !s.Expiring {
		end = end.Add(-expiryNotice)
	}
	return s, Earliest(next, end)
}

// isOverdue reports whether the expiry in a schedule status should have happened more than an hour ago.
func isOverdue(s *steading.ScheduleStatus, now time.Time) bool {
	return s != nil && s.ExpiresAt != nil && !s.Is(steading.ScheduleExpired) && now.Sub(s.ExpiresAt.Time) > maxLateness
}

// announceAgain moves an overdue expiry to a day from now, because nobody could postpone the expiry while the platform was down. Each date
// is moved only once, so that a platform that is often down still removes its environments.
func (t *Timetable) announceAgain(s *steading.ScheduleStatus) {
	s.Overdue = t.Before != nil && t.Before.Overdue && s.ExpiresAt.Equal(t.Before.ExpiresAt)
	if isOverdue(s, t.Now) && !s.Overdue && !t.Disposable && !t.Request.Builder {
		s.ExpiresAt = &metav1.Time{Time: t.Now.Add(expiryNotice).Truncate(time.Second)}
		s.Overdue = true
	}
}

// schedule returns the claim's schedule with the tenant's defaults and limits applied.
func (t *Timetable) schedule() v1alpha1.ScheduleRequest {
	s, defaults := *cmp.Or(t.Request.Schedule, &v1alpha1.ScheduleRequest{}), cmp.Or(t.Policy.Defaults, &steading.Schedule{})
	if len(s.Hours) == 0 {
		s.Hours = defaults.Hours
	}
	if s.ExpireAt == nil {
		s.ExpireAfter = cmp.Or(s.ExpireAfter, defaults.ExpireAfter)
	}
	if t.Protected {
		s.ExpireAt = nil
		s.ExpireAfter = ""
	}
	s.StopAfterIdle = atMost(cmp.Or(s.StopAfterIdle, defaults.StopAfterIdle), t.Policy.MaxIdle)
	s.ExpireAfter = atMost(s.ExpireAfter, t.Policy.MaxAge)
	return s
}

// atMost returns the shorter period. An empty period is unlimited.
func atMost(p, limit steading.Period) steading.Period {
	if p == "" || limit != "" && limit.Duration() < p.Duration() {
		return limit
	}
	return p
}

// runState computes whether the environment runs or is stopped, and when that changes next. It ignores whether the environment has expired.
func (t *Timetable) runState() (*steading.ScheduleStatus, time.Time) {
	asked := t.schedule()
	s := &steading.ScheduleStatus{State: steading.ScheduleAwake, StopAfterIdle: asked.StopAfterIdle, ExpiresAt: t.expiry(asked)}
	if len(asked.Hours) == 0 && s.StopAfterIdle == "" && s.ExpiresAt == nil {
		return nil, time.Time{}
	}
	hours, awake, err := parse(asked, t.Now)
	var opens, closes time.Time
	for _, w := range hours {
		until, _ := w.Open(t.Now)
		opens, closes = Earliest(opens, w.Next(t.Now)), Earliest(closes, until)
	}
	next, outside := Earliest(opens, closes), len(hours) > 0 && closes.IsZero()
	visitEnds := t.visitEnds(s.StopAfterIdle, outside)
	switch {
	case err != nil:
		s.Problem = err.Error() + "; until this is corrected, working hours and the idle timeout do not stop the environment"
	case awake.After(t.Now):
		next = awake
	case visitEnds.After(t.Now):
		s.Visited, next = true, Earliest(next, visitEnds)
	case outside:
		s.State, s.Message = steading.ScheduleOutsideHours, "stopped outside its hours, until "+opens.Format(time.RFC3339)+"; "+wakesBy(t.Gate.WakeOutsideHours)
	case t.Request.Builder && t.stoppedForIdle(hours): // A builder's idle period may have been shortened, so the message omits it.
		s.State, s.Message = steading.ScheduleIdle, "stopped because it was idle; the next build starts it"
	case s.StopAfterIdle != "" && t.stoppedForIdle(hours):
		s.State, s.Message = steading.ScheduleIdle, fmt.Sprintf("stopped after %s without activity; %s", s.StopAfterIdle, wakesBy(t.Gate.Wake))
	}
	if t.Request.Stopped {
		s.Message = "" // Omit the advice: neither the schedule nor the annotation starts a stopped claim.
	}
	s.Since = since(t.Before, s.State, t.Now)
	return s, next
}

// visitEnds returns the time until which the last request through the gate keeps the environment running, or zero. A request counts as
// activity, but starts a stopped environment only if Gate.Wake or Gate.WakeOutsideHours allows that.
func (t *Timetable) visitEnds(idle steading.Period, outsideHours bool) time.Time {
	switch {
	case t.Visited.IsZero(), t.Request.Stopped:
		return time.Time{}
	case outsideHours && t.Gate.WakeOutsideHours:
		return t.Visited.Add(cmp.Or(idle.Duration(), lateVisit))
	case outsideHours, t.Before.Is(steading.ScheduleIdle) && !t.Gate.Wake:
		return time.Time{}
	default:
		return t.Visited.Add(idle.Duration())
	}
}

func wakesBy(request bool) string {
	if request {
		return "a request to its URL starts it"
	}
	return howToWake
}

// stoppedForIdle reports whether the environment is stopped for being idle. Such an environment stays stopped until t.Request changes or
// its scheduled hours next begin.
func (t *Timetable) stoppedForIdle(hours []timewindow.Window) bool {
	switch {
	case t.Changed, t.Request.Stopped:
		return false
	case t.Before.Is(steading.ScheduleIdle):
		return !slices.ContainsFunc(hours, func(w timewindow.Window) bool { return !w.Next(t.Before.Since.Time).After(t.Now) })
	default:
		return t.Idle
	}
}

// expiry returns when the environment expires, or nil. An expiry is never set or moved to less than a day from now.
func (t *Timetable) expiry(s v1alpha1.ScheduleRequest) *metav1.Time {
	var due time.Time
	if age := s.ExpireAfter.Duration(); age > 0 {
		due = t.Created.Add(age)
	}
	if s.ExpireAt != nil {
		due = Earliest(due, s.ExpireAt.Time)
	}
	if due.IsZero() {
		return nil
	}
	soonest := t.Now.Add(expiryNotice)
	if t.Before != nil && t.Before.ExpiresAt != nil {
		soonest = Earliest(soonest, t.Before.ExpiresAt.Time)
	}
	if due.Before(soonest) {
		due = soonest
	}
	return &metav1.Time{Time: due.Truncate(time.Second)}
}

// parse validates the hours and the awake-until annotation, which the API server cannot check.
func parse(s v1alpha1.ScheduleRequest, now time.Time) (hours []timewindow.Window, awake time.Time, err error) {
	for i, h := range s.Hours {
		w, err := timewindow.Parse(h)
		if err == nil && w.Next(now).IsZero() {
			err = fmt.Errorf("the start schedule %q never occurs", h.Start)
		}
		if err != nil {
			return nil, awake, fmt.Errorf("cannot use hours[%d] of the environment, or of its Tenant's defaults: %w", i, err)
		}
		hours = append(hours, w)
	}
	if s.AwakeUntil != "" {
		if awake, err = time.Parse(time.RFC3339, s.AwakeUntil); err != nil {
			return nil, awake, fmt.Errorf("annotation %s is %q, which is not a timestamp such as 2027-01-31T18:00:00Z", names.AnnotationAwakeUntil, s.AwakeUntil)
		}
	}
	return hours, awake, nil
}

// Queued returns when the environment began to wait for quota to start. If it is not waiting yet, Queued returns the current time.
func (t *Timetable) Queued() metav1.Time {
	return since(t.Before, steading.ScheduleWaitingForRoom, t.Now)
}

// since returns when the given state began: before.Since if the state is unchanged, and now otherwise.
func since(before *steading.ScheduleStatus, state steading.ScheduleState, now time.Time) metav1.Time {
	if before.Is(state) {
		return before.Since
	}
	return metav1.NewTime(now.Truncate(time.Second))
}

// Earliest returns the earlier of a and b. A zero time means never, so it is later than any other time.
func Earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}
