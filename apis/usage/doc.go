// Package usage calculates resource usage, without I/O. provider-runtime aggregates events and samples into UsageDays with a [History], and
// the plugin adds them up with [Sum].
//
// A UsageDay stores the second of each change rather than one total. A period can therefore begin at midnight in any time zone, even after
// its events were pruned.
package usage

import (
	"time"

	"github.com/steading-dev/steading/apis/names"
)

// SampleInterval is the time between two samples. Samples are taken at multiples of this interval.
const SampleInterval = 15 * time.Minute

// Lengths in seconds. Unix time has no leap seconds, so all days of UTC are equally long.
const (
	hour    = 60 * 60
	day     = 24 * hour
	quarter = int64(SampleInterval / time.Second)
)

// Since returns the label selector of the UsageDays that cover a time and everything after it.
func Since(t time.Time) string { return names.LabelNextDay + ">" + names.Day(t) }

// Between returns the label selector of the UsageDays that cover a period.
func Between(from, to time.Time) string {
	return Since(from) + "," + names.LabelDay + "<" + names.Day(to.Add(24*time.Hour))
}

func startOfDay(t int64) int64 { return t - t%day }
