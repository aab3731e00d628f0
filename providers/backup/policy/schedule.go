package policy

import (
	"fmt"
	"time"
	_ "time/tzdata" // The provider's image has no time zones.

	"github.com/robfig/cron/v3"

	"github.com/steading-dev/steading/providers/internal/window"
)

// maxMissed bounds the count of missed times, and so the work after a long outage.
const maxMissed = 1000

// epoch is where the checks of a schedule begin, so that they do not depend on the day.
var epoch = time.Date(2024, 1, 1, 0, 0, 0, 0, time.UTC)

// A Schedule is a cron expression in a time zone. A time that daylight saving skips or repeats fires exactly once.
type Schedule struct {
	// wall works on the zone's wall clock, written as UTC.
	wall cron.Schedule
	loc  *time.Location
}

// ParseSchedule takes five fields or a word such as @daily, and a zone such as Europe/Berlin. The empty zone is UTC.
func ParseSchedule(expression, zone string) (*Schedule, error) {
	loc, err := time.LoadLocation(zone)
	if err != nil || zone == "Local" {
		return nil, fmt.Errorf("%q is no time zone: name one such as Europe/Berlin", zone)
	}
	wall, err := window.ParseCron(expression)
	if err != nil {
		return nil, fmt.Errorf("the schedule %q is no cron expression: %w", expression, err)
	}
	wall.Location = time.UTC
	if wall.Next(epoch).IsZero() {
		return nil, fmt.Errorf("the schedule %q names a time that never comes", expression)
	}
	return &Schedule{wall, loc}, nil
}

// Location is the schedule's time zone.
func (s *Schedule) Location() *time.Location { return s.loc }

// Due says what a schedule asks for now.
type Due struct {
	// At is the scheduled time of the backup to start, or zero if there is none.
	At time.Time
	// Missed counts the other times since the last backup, up to 1000. They are not made up for.
	Missed int
	// Next is the first scheduled time after now.
	Next time.Time
}

// Due takes the time of the last backup, or that at which the schedule began. A backup may start up to window late, so that one
// for the night does not pause an environment at noon. A window of zero has no end.
func (s *Schedule) Due(last, now time.Time, window time.Duration) Due {
	due := Due{Next: s.next(now)}
	latest := s.latest(now)
	if latest.After(last) && (window == 0 || now.Sub(latest) <= window) {
		due.At = latest
	}
	for t := s.next(last); !t.IsZero() && !t.After(now) && !t.Equal(due.At) && due.Missed < maxMissed; t = s.next(t) {
		due.Missed++
	}
	return due
}

// latest returns the last scheduled time up to now.
func (s *Schedule) latest(now time.Time) (latest time.Time) {
	for back := time.Hour; latest.IsZero() && back < 8*365*24*time.Hour; back *= 2 {
		for t := s.next(now.Add(-back)); !t.IsZero() && !t.After(now); t = s.next(t) {
			latest = t
		}
	}
	return latest
}

func (s *Schedule) next(after time.Time) time.Time {
	// Just after the clocks were put forward, a skipped time can still be ahead.
	_, offset := after.In(s.loc).Zone()
	_, earlier := after.Add(-2 * time.Hour).In(s.loc).Zone()
	for w := s.wall.Next(after.UTC().Add(time.Duration(min(offset, earlier)) * time.Second)); !w.IsZero(); w = s.wall.Next(w) {
		if t := time.Date(w.Year(), w.Month(), w.Day(), w.Hour(), w.Minute(), 0, 0, s.loc); t.After(after) {
			return t
		}
	}
	return time.Time{}
}

// ShortestGap is the least time between two backups by the wall clock, among 1500 in a row.
func (s *Schedule) ShortestGap() time.Duration {
	t := s.wall.Next(epoch)
	shortest := s.wall.Next(t).Sub(t)
	for range 1500 {
		next := s.wall.Next(t)
		if next.IsZero() {
			break
		}
		shortest, t = min(shortest, next.Sub(t)), next
	}
	return shortest
}
