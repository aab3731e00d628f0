// Package usage does the arithmetic of what was used, without I/O. provider-runtime counts events and samples into UsageDays with a
// [History], and the plugin adds them up with [Sum].
//
// A day keeps the second of each change rather than one total. So a period may begin at midnight of any time zone, also after its
// events were pruned.
package usage

import (
	"time"

	"github.com/steading-dev/steading/apis/names"
)

// SampleInterval is the time between two samples. They are taken at its multiples.
const SampleInterval = 15 * time.Minute

// Lengths in seconds. Unix time has no leap seconds, so all days of UTC are equally long.
const (
	hour    = 60 * 60
	day     = 24 * hour
	quarter = int64(SampleInterval / time.Second)
)

// Since is the label selector of the UsageDays that tell about a time and all after it.
func Since(t time.Time) string { return names.LabelNextDay + ">" + names.Day(t) }

// Between is the label selector of the UsageDays that tell about a period.
func Between(from, to time.Time) string {
	return Since(from) + "," + names.LabelDay + "<" + names.Day(to.Add(24*time.Hour))
}

func startOfDay(t int64) int64 { return t - t%day }
