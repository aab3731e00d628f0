// Package journal decides what each of a tenant's receivers is sent, and when. It does no I/O.
//
// A [Journal] tracks each problem in an entry, and appends a notice to its log when the problem is due, is still unsolved after a week, or is
// solved. Each receiver has a position in the log, and gets all later notices in one message. A receiver that is down therefore delays no
// other receiver, and misses nothing.
package journal

import (
	"slices"
	"time"

	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

const (
	// reminderInterval is the time after which an unsolved problem is sent again.
	reminderInterval = 7 * 24 * time.Hour
	// A problem counts as solved once it has been absent for solvedAfter, or for solvedAfterFlapping if it has disappeared and returned
	// before.
	solvedAfter         = 5 * time.Minute
	solvedAfterFlapping = time.Hour
)

// A Journal holds the state of one tenant's notifications. It is stored as JSON. The zero value is ready to use.
type Journal struct {
	Entries []entry  `json:"entries,omitempty"`
	Log     []notice `json:"log,omitempty"`
	// Last is the number of the last notice that was appended to the log.
	Last      int64               `json:"last,omitempty"`
	Receivers map[string]position `json:"receivers,omitempty"`
}

// An entry is a problem that is present, or has not been absent for long enough.
type entry struct {
	findings.Problem

	Began time.Time `json:"began"`
	// Announced is when the problem's last notice was appended, or zero.
	Announced time.Time `json:"announced,omitzero"`
	// Notice is the period of notice that applied to an expiry when it was last checked.
	Notice time.Duration `json:"notice,omitempty"`
	// AbsentSince is zero while the problem is present.
	AbsentSince time.Time `json:"absentSince,omitzero"`
	Flapping    bool      `json:"flapping,omitempty"`
}

// A notice is one line of a message.
type notice struct {
	findings.Problem

	Number int64     `json:"number"`
	Change change    `json:"change"`
	At     time.Time `json:"at"`

	// missed is the undelivered notice of the beginning of a solved problem. It is set only while a message is composed.
	missed *notice
}

// A change is the reason for a notice.
type change string

const (
	began    change = "began"
	unsolved change = "unsolved"
	solved   change = "solved"
)

// Update applies the current findings.
func (j *Journal) Update(found *findings.Findings, now time.Time) {
	index := make(map[findings.Key]int, len(j.Entries))
	for i := range j.Entries {
		index[j.Entries[i].Key] = i
	}
	for _, p := range found.Problems {
		i, known := index[p.Key]
		if !known {
			i = len(j.Entries)
			j.Entries = append(j.Entries, entry{Problem: p, Began: now})
			if !p.Since.IsZero() && p.Since.Before(now) {
				j.Entries[i].Began = p.Since
			}
		}
		j.updatePresent(&j.Entries[i], p, now)
	}
	var kept []entry
	for _, e := range j.Entries {
		if state := found.StateOf(e.Key); state == findings.Present || j.updateAbsent(&e, state, now) {
			kept = append(kept, e)
		}
	}
	j.Entries = kept
	j.Log = slices.DeleteFunc(j.Log, func(n notice) bool {
		state := found.StateOf(n.Key)
		return state == findings.Obsolete || state == findings.Solved && isExpiry(n.Problem)
	})
}

func isExpiry(p findings.Problem) bool { return p.Topic.Notices() != nil }

func (j *Journal) updatePresent(e *entry, p findings.Problem, now time.Time) {
	e.Flapping = e.Flapping || !e.AbsentSince.IsZero() && !e.Announced.IsZero()
	e.AbsentSince = time.Time{}
	period := periodOf(p, now)
	// A deadline that has moved closer, or has been missed and set again, contradicts the last warning.
	moved := p.Deadline.Before(e.Deadline) || p.Deadline.After(e.Deadline) && !now.Before(e.Deadline)
	moreUrgent := period < e.Notice || moved
	e.Problem, e.Notice = p, period
	switch {
	case now.Sub(e.Began) < p.Topic.Delay():
	case e.Announced.IsZero(), moreUrgent:
		j.append(e, began, now)
	case !isExpiry(p) && now.Sub(e.Announced) >= reminderInterval:
		j.append(e, unsolved, now)
	}
}

// periodOf returns the shortest period of notice that has begun, or zero if the problem is not an expiry.
func periodOf(p findings.Problem, now time.Time) (period time.Duration) {
	for i, notice := range p.Topic.Notices() {
		if i == 0 || p.Deadline.Sub(now) <= notice {
			period = notice
		}
	}
	return period
}

// updateAbsent reports whether to keep the entry of a problem that is not present.
func (j *Journal) updateAbsent(e *entry, state findings.State, now time.Time) (keep bool) {
	announced, wait := !e.Announced.IsZero(), solvedAfter
	if e.Flapping {
		wait = solvedAfterFlapping
	}
	switch {
	case state == findings.Obsolete, state == findings.Solved && isExpiry(e.Problem):
		return false
	case state == findings.Unknown && announced:
		e.AbsentSince = time.Time{}
		return true
	case e.AbsentSince.IsZero():
		e.AbsentSince = now
		return true
	case now.Sub(e.AbsentSince) < wait:
		return true
	case announced:
		j.append(e, solved, now)
	}
	return false
}

// append adds a notice to the log. A notice about a present problem replaces the earlier notices about that problem, so that the log stays
// small while a receiver is down.
func (j *Journal) append(e *entry, c change, now time.Time) {
	if c != solved {
		j.Log = slices.DeleteFunc(j.Log, func(n notice) bool { return n.Key == e.Key })
	}
	j.Last++
	j.Log = append(j.Log, notice{Problem: e.Problem, Number: j.Last, Change: c, At: now})
	e.Announced = now
}
