// Package window computes when recurring time windows are open.
package window

import (
	"fmt"
	"time"
	// The provider's image has no time zones.
	_ "time/tzdata"

	"github.com/robfig/cron/v3"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Window opens by a cron expression, and stays open for a fixed time.
type Window struct {
	start  cron.Schedule
	zone   *time.Location
	length time.Duration
}

// Parse a window as a claim has it.
func Parse(w steading.Window) (Window, error) {
	zone, err := time.LoadLocation(w.TimeZone)
	if err != nil || w.TimeZone == "Local" {
		return Window{}, fmt.Errorf("timeZone %q is not in the IANA database: write a name such as Europe/Berlin or UTC, with its capitals", w.TimeZone)
	}
	start, err := ParseCron(w.Start)
	if err != nil {
		return Window{}, fmt.Errorf("start %q: %w", w.Start, err)
	}
	return Window{start: start, zone: zone, length: time.Duration(w.DurationSeconds) * time.Second}, nil
}

// Next is the first start after t, in the window's time zone. It is zero if there is none within five years.
func (w Window) Next(t time.Time) time.Time { return w.start.Next(t.In(w.zone)) }

// Open reports whether the window is open at t, and the earliest time at which it can close.
func (w Window) Open(t time.Time) (until time.Time, open bool) {
	started := w.Next(t.Add(-w.length))
	if started.IsZero() || started.After(t) {
		return time.Time{}, false
	}
	return started.Add(w.length), true
}
