// Package policy decides when backups are made and when they expire. It does no I/O and reads no clock.
package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Keep says how many backups stay. Last counts backups. Each other tier keeps the newest backup of that many days, ISO weeks,
// months or years that have one. So backups expire because newer ones come, never because time passes. The zero value keeps all.
type Keep struct{ Last, Daily, Weekly, Monthly, Yearly int }

// A Backup is a complete bundle.
type Backup struct {
	ID   string
	Time time.Time
	Size int64
	// Only backups that are both scheduled and read back count, and only they expire.
	Scheduled, Verified bool
	// SizeAccepted says that a person knows why this backup is smaller than those before it.
	SizeAccepted bool
}

// A Decision says what to delete.
type Decision struct {
	// Expired has IDs, the oldest first. The newest backup that counts is never among them.
	Expired []string
	// Shrunk says that the size has halved from one backup to the next, and has not recovered. Data may be lost, so nothing expires.
	Shrunk bool
}

// Decide for the backups of one environment. Days begin at midnight in loc, or in UTC if that is nil.
func (k Keep) Decide(backups []Backup, loc *time.Location) Decision {
	good := slices.DeleteFunc(slices.Clone(backups), func(b Backup) bool { return !b.Scheduled || !b.Verified })
	slices.SortFunc(good, func(a, b Backup) int { return cmp.Or(b.Time.Compare(a.Time), cmp.Compare(b.ID, a.ID)) })
	d := Decision{Shrunk: shrunk(good)}
	if d.Shrunk || k == (Keep{}) {
		return d
	}
	kept := map[int]bool{}
	for _, tier := range k.tiers() {
		periods := map[string]bool{}
		for i, b := range good {
			if period := tier.period(b.Time.In(cmp.Or(loc, time.UTC))); !periods[period] && len(periods) < tier.count {
				periods[period], kept[i] = true, true
			}
		}
	}
	for i, b := range slices.Backward(good) {
		// A backup with SizeAccepted expires only after all older ones, or the drop in size would be reported again.
		if i >= max(k.Last, 1) && !kept[i] && (!b.SizeAccepted || len(d.Expired) == len(good)-1-i) {
			d.Expired = append(d.Expired, b.ID)
		}
	}
	return d
}

type tier struct {
	count  int
	period func(time.Time) string
}

func (k Keep) tiers() []tier {
	return []tier{
		{k.Daily, func(t time.Time) string { return t.Format(time.DateOnly) }},
		{k.Weekly, func(t time.Time) string { return fmt.Sprint(t.ISOWeek()) }},
		{k.Monthly, func(t time.Time) string { return t.Format("2006-01") }},
		{k.Yearly, func(t time.Time) string { return t.Format("2006") }},
	}
}

// shrunk looks past the last two backups: otherwise the second empty backup would let the full ones expire.
func shrunk(newestFirst []Backup) bool {
	var largestSince int64
	for _, b := range newestFirst {
		if b.ID != newestFirst[0].ID && b.Size > 0 && largestSince <= b.Size/2 {
			return true
		}
		if b.SizeAccepted {
			break
		}
		largestSince = max(largestSince, b.Size)
	}
	return false
}
