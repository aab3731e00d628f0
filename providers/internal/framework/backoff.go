package framework

import "time"

// A Backoff schedules the retries of a blocked deletion. The delay starts at First and doubles up to Max. The times are computed
// from the start of the deletion, so restarts and extra reconciles do not shift them.
type Backoff struct {
	// First is the first delay. The default is 5 minutes.
	First time.Duration
	// Max is the longest delay. The default is 2 hours.
	Max time.Duration
}

// Next returns the delay until the next retry of a deletion that began at since.
func (b Backoff) Next(since, now time.Time) time.Duration {
	wait, longest := b.First, b.Max
	if wait <= 0 {
		wait = 5 * time.Minute
	}
	if longest <= 0 {
		longest = 2 * time.Hour
	}
	due := since.Add(min(wait, longest))
	for !due.After(now) {
		if wait >= longest {
			// From here on the delay is constant.
			return longest - now.Sub(due)%longest
		}
		wait = min(2*wait, longest)
		due = due.Add(wait)
	}
	return due.Sub(now)
}
