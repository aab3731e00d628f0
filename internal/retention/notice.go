package retention

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/clockskew"
)

// never is later than any date of a backup.
var never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// GiveNotice postpones every automatic deletion of a backup until at least [Grace] after the given time.
func GiveNotice(e *v1alpha1.EnvironmentExport, at time.Time) {
	until := metav1.NewTime(at.Add(Grace)).Rfc3339Copy()
	if e.Notice == nil {
		e.Notice = &v1alpha1.Notice{Until: until}
	} else if until.After(e.Notice.Until.Time) {
		e.Notice.Until = until
	}
}

// GiveOverdueNotices gives a notice to each backup that needs one, and returns those of the backups whose date it has postponed.
func (s *State) GiveOverdueNotices() (postponed []Backup) {
	overdue := slices.DeleteFunc(slices.Clone(s.Backups), func(b Backup) bool { return !s.needsNotice(b) && !s.hasWaitEnded(b) })
	for _, b := range overdue {
		GiveNotice(b.EnvironmentExport, s.Now)
		b.Notice.Overdue = true
		if b.Notice.Until.Time.Equal(b.End()) {
			postponed = append(postponed, b)
		}
	}
	return postponed
}

// CorrectNotice withdraws a notice that seems to have been given in the future, and gives it again now. It is the current clock that may be
// wrong, so the notice is given once more if the clock returns to the days of the withdrawn one.
func CorrectNotice(e *v1alpha1.EnvironmentExport, now time.Time) {
	n := e.Notice
	switch {
	case n == nil:
	case clockskew.InFuture(n.Until.Add(-Grace), now):
		e.Notice = &v1alpha1.Notice{Withdrawn: &n.Until}
		GiveNotice(e, now)
	case n.Withdrawn != nil && !clockskew.InFuture(n.Withdrawn.Add(-Grace), now):
		if n.Withdrawn.After(now) {
			GiveNotice(e, now)
		}
		n.Withdrawn = nil
	}
}

// needsNotice reports whether a backup should have been deleted more than an hour ago, so that its users may have had no chance to react.
// A date gets only one notice. No notice is needed if a newer backup would outlast it.
func (s *State) needsNotice(b Backup) bool {
	end := b.End()
	if !b.Sealed() || end.IsZero() || s.isMissing(b) || b.Notice != nil && b.Notice.Until.Time.Equal(end) {
		return false
	}
	return s.Now.Sub(end) > clockskew.Tolerance && s.Now.Sub(s.due(b, map[Backup]bool{})) > clockskew.Tolerance && !s.isOutlasted(b, s.Now.Add(Grace))
}

// Next returns the next time at which a backup can expire, or zero.
func (s *State) Next() (next time.Time) {
	for _, b := range s.Backups {
		end := b.End()
		if !end.IsZero() && !end.After(s.Now) {
			end = s.due(b, map[Backup]bool{})
		}
		if end.After(s.Now) && end.Before(never) && (next.IsZero() || end.Before(next)) {
			next = end
		}
	}
	return next
}

// due returns when a backup's date has passed, and nothing retains it any longer.
func (s *State) due(b Backup, visited map[Backup]bool) time.Time {
	switch {
	case visited[b], b.Phase.Final() && !b.Sealed():
		return time.Time{}
	case s.isMissing(b):
		return s.awaitedUntil(b)
	case b.End().IsZero(), !b.Phase.Final(), s.awaitsRemoval(b):
		return never
	}
	visited[b] = true
	due := b.End()
	if w := s.WaitFor(b); w != nil {
		due = latest(due, w.Until)
	}
	for i := range s.readers {
		switch r := &s.readers[i]; {
		case !s.holds(r, b):
		case r.Until.IsZero():
			return never
		default:
			due = latest(due, r.Until)
		}
	}
	for _, others := range [][]Backup{s.indexed().byBase[b.Bundle], s.indexed().byExport[b.Export]} {
		for _, other := range others {
			due = latest(due, s.due(other, visited))
		}
	}
	return due
}
