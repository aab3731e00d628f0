package policy

import (
	"fmt"
	"time"

	"github.com/steading-dev/steading/providers/internal/timewindow"
)

// maxMissed bounds the count of missed times, and so the work after a long outage.
const maxMissed = 1000

// A Schedule defines when backups are due. A time that daylight saving skips or repeats fires exactly once.
type Schedule struct{ timewindow.Cron }

// ParseSchedule parses a cron expression with five fields or a descriptor such as @daily, in a zone such as Europe/Berlin. The empty zone
// is UTC.
func ParseSchedule(expression, zone string) (*Schedule, error) {
	loc, err := timewindow.ParseZone(zone)
	if err != nil {
		return nil, err
	}
	c, err := timewindow.ParseCron(expression, loc)
	if err != nil {
		return nil, fmt.Errorf("the schedule %q is not a valid cron expression: %w", expression, err)
	}
	if c.Never() {
		return nil, fmt.Errorf("the schedule %q never matches any date", expression)
	}
	return &Schedule{c}, nil
}

// Due is the result of evaluating a schedule at the current time.
type Due struct {
	// At is the scheduled time of the backup to start, or zero if there is none.
	At time.Time
	// Missed counts the other scheduled times since the last backup, up to 1000. They are not run later.
	Missed int
	// Next is the first scheduled time after now.
	Next time.Time
}

// Due evaluates the schedule at now. last is the time of the last backup, or the time at which the schedule began. A backup may be late by
// no more than the given window, so that a nightly backup does not pause an environment at noon. A zero window means no limit.
func (s *Schedule) Due(last, now time.Time, window time.Duration) Due {
	due := Due{Next: s.Next(now)}
	latest := s.latest(now)
	if latest.After(last) && (window == 0 || now.Sub(latest) <= window) {
		due.At = latest
	}
	for t := s.Next(last); !t.IsZero() && !t.After(now) && !t.Equal(due.At) && due.Missed < maxMissed; t = s.Next(t) {
		due.Missed++
	}
	return due
}

// latest returns the last scheduled time up to now.
func (s *Schedule) latest(now time.Time) (latest time.Time) {
	for back := time.Hour; latest.IsZero() && back < 8*365*24*time.Hour; back *= 2 {
		for t := s.Next(now.Add(-back)); !t.IsZero() && !t.After(now); t = s.Next(t) {
			latest = t
		}
	}
	return latest
}
