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

// A Journal holds the state of one tenant's notifications. It is stored as JSON. The zero value is ready to use.
type Journal struct {
	Entries []entry  `json:"entries,omitempty"`
	Log     []notice `json:"log,omitempty"`
	// Last is the number of the last notice that was appended to the log.
	Last      int64               `json:"last,omitempty"`
	Receivers map[string]position `json:"receivers,omitempty"`

	// checked is the time of the last update by this process.
	checked time.Time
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
			j.Entries = append(j.Entries, j.newEntry(p, now))
		}
		j.append(&j.Entries[i], j.Entries[i].updatePresent(p, now), now)
	}
	var kept []entry
	for _, e := range j.Entries {
		if state := found.StateOf(e.Key); state != findings.Present {
			due, keep := e.updateAbsent(state, now)
			if !keep {
				continue
			}
			j.append(&e, due, now)
		}
		kept = append(kept, e)
	}
	j.Entries, j.checked = kept, now
	j.Log = slices.DeleteFunc(j.Log, func(n notice) bool {
		state := found.StateOf(n.Key)
		return state == findings.Obsolete || state == findings.Solved && isExpiry(n.Problem)
	})
}

// newEntry returns the entry for a problem that has just appeared.
func (j *Journal) newEntry(p findings.Problem, now time.Time) entry {
	e := entry{Problem: p, Began: now}
	if !p.Since.IsZero() && p.Since.Before(now) {
		e.Began = p.Since
	}
	// The last check would have found this deadline, so it was set since then. After a restart that is unknown, and the expiry is sent.
	e.Expected = p.Requested && p.Deadline.Sub(j.checked) <= p.Topic.Notices()[0]
	return e
}

// append adds a notice to the log, unless c is empty. A notice about a present problem replaces the earlier notices about that problem, so
// that the log stays small while a receiver is down.
func (j *Journal) append(e *entry, c change, now time.Time) {
	if c == "" {
		return
	}
	if c != solved {
		j.Log = slices.DeleteFunc(j.Log, func(n notice) bool { return n.Key == e.Key })
		e.Announced = now
	}
	j.Last++
	j.Log = append(j.Log, notice{Problem: e.Problem, Number: j.Last, Change: c, At: now})
}
