// Package policy decides when backups are due and when they expire. It does no I/O and does not read the clock.
package policy

import (
	"cmp"
	"fmt"
	"slices"
	"time"
)

// Keep is a retention policy. Last is the number of most recent backups to retain. Each other tier retains the newest backup of that many
// days, ISO weeks, months or years, counting only periods that have a backup. Backups therefore expire because newer ones are added, never
// because time passes. The zero value retains all backups.
type Keep struct{ Last, Daily, Weekly, Monthly, Yearly int }

// A Backup describes a complete backup bundle for retention decisions.
type Backup struct {
	ID   string
	Time time.Time
	Size int64
	// Only backups that are both scheduled and verified count toward retention, and only they expire.
	Scheduled, Verified bool
	// SizeAccepted is true if a user has confirmed that this backup may be smaller than earlier ones.
	SizeAccepted bool
	// Legacy is true for a backup of a release before v0.9.0. Those releases deleted nothing after a drop in size, and an upgrade must not
	// delete what they retained.
	Legacy bool
}

// A Decision lists the backups to delete.
type Decision struct {
	// Expired holds backup IDs, oldest first. It never includes the newest backup that counts toward retention.
	Expired []string
	// Shrunk is the ID of the first backup after the size has halved, if the size has not recovered since. Data may have been lost, so
	// only the backups after that one expire.
	Shrunk string
}

// Decide applies the policy to the backups of one environment. Days begin at midnight in loc, or in UTC if loc is nil.
func (k Keep) Decide(backups []Backup, loc *time.Location) Decision {
	good := slices.DeleteFunc(slices.Clone(backups), func(b Backup) bool { return !b.Scheduled || !b.Verified })
	slices.SortFunc(good, func(a, b Backup) int { return cmp.Or(b.Time.Compare(a.Time), cmp.Compare(b.ID, a.ID)) })
	var d Decision
	if i := firstShrunk(good); i >= 0 {
		d.Shrunk = good[i].ID
		good = slices.DeleteFunc(good[:i], func(b Backup) bool { return b.Legacy })
	}
	if k == (Keep{}) {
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

// firstShrunk returns the index of the first backup after the size has halved, or -1 if the size has not halved or has recovered. It checks
// more than the last two backups, because otherwise a second empty backup would let the full ones expire.
func firstShrunk(newestFirst []Backup) int {
	var largestSince int64
	for i, b := range newestFirst {
		if i > 0 && b.Size > 0 && largestSince <= b.Size/2 {
			return i - 1
		}
		if b.SizeAccepted {
			break
		}
		largestSince = max(largestSince, b.Size)
	}
	return -1
}
