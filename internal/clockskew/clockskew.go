// Package clockskew recognizes dates that a wrong clock has produced.
package clockskew

import "time"

// Tolerance is how far the clock may be from a date before the date counts as overdue, or as in the future.
const Tolerance = time.Hour

// InFuture reports whether the time of a past event shows that the clock was wrong then, or is wrong now.
func InFuture(t, now time.Time) bool { return t.Sub(now) > Tolerance }
