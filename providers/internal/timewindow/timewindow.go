// Package timewindow reads cron expressions in time zones, and computes when recurring time windows are open.
package timewindow

import (
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Window opens by a cron expression, and stays open for a fixed time.
type Window struct {
	start  Cron
	length time.Duration
}

// Parse parses a window from a claim.
func Parse(w steading.Window) (Window, error) {
	zone, err := ParseZone(w.TimeZone)
	if err != nil {
		return Window{}, err
	}
	start, err := ParseCron(w.Start, zone)
	if err != nil {
		return Window{}, fmt.Errorf("start %q: %w", w.Start, err)
	}
	return Window{start: start, length: time.Duration(w.DurationSeconds) * time.Second}, nil
}

// Next returns the first start after t, in the window's time zone. It is zero if there is none within five years.
//
// A start that daylight saving repeats opens the window both times. Otherwise adjoining windows would leave a gap of an hour.
func (w Window) Next(t time.Time) time.Time {
	next := w.start.Next(t)
	if shown := w.start.nextShown(t); !shown.IsZero() && shown.Before(next) {
		return shown
	}
	return next
}

// Open reports whether the window is open at t, and the earliest time at which it can close.
func (w Window) Open(t time.Time) (until time.Time, open bool) {
	started := w.Next(t.Add(-w.length))
	if started.IsZero() || started.After(t) {
		return time.Time{}, false
	}
	return started.Add(w.length), true
}
