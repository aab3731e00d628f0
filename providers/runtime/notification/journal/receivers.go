package journal

import (
	"slices"
	"time"

	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

const (
	// minInterval is the shortest time between two messages to a receiver.
	minInterval = 5 * time.Minute
	// A message waits until no notice has been added for quietPeriod, so that one incident causes one message. It waits at most maxWait.
	quietPeriod = time.Minute
	maxWait     = 5 * time.Minute
)

// copyDelays lists the pauses between the copies of a message that a receiver may have shown without confirming it. The copies are few, for a
// slow receiver, and span a day, for one that has an outage.
var copyDelays = []time.Duration{15 * time.Minute, time.Hour, 4 * time.Hour, 18 * time.Hour}

// A position records what a receiver has accepted.
type position struct {
	// Number is that of the last notice that the receiver does not need.
	Number int64 `json:"number,omitempty"`
	// SentAt is the time of the last message, or zero before the first.
	SentAt time.Time `json:"sentAt,omitzero"`
	// Failed is true if the last delivery has failed.
	Failed bool `json:"failed,omitempty"`
	// Copies counts the deliveries since SentAt that may have arrived. The last of them, at CopiedAt, had the notices up to Copied.
	Copies   int       `json:"copies,omitempty"`
	Copied   int64     `json:"copied,omitempty"`
	CopiedAt time.Time `json:"copiedAt,omitzero"`
}

// A Receiver identifies one recipient of messages.
type Receiver struct {
	ID string
	// URLID identifies the URL that lists the recipient. Journals of v0.10.0 have one position for each URL.
	URLID string
}

// SetReceivers sets the receivers. A new receiver gets a first message with the current problems.
func (j *Journal) SetReceivers(all []Receiver) {
	positions := map[string]position{}
	for _, r := range all {
		at, known := j.Receivers[r.ID]
		if !known {
			at, known = j.Receivers[r.URLID]
		}
		if !known {
			at = position{Number: j.Last}
		}
		positions[r.ID] = at
	}
	j.Receivers = positions
	j.trim()
}

// Due returns the message to send to a receiver now, or "".
func (j *Journal) Due(to Audience, id string, now time.Time) string {
	at := j.Receivers[id]
	pending := slices.DeleteFunc(slices.Clone(j.Log), func(n notice) bool { return n.Number <= at.Number })
	switch {
	case j.Suspended(id), at.Copies > 0 && at.Copied == j.Last && now.Sub(at.CopiedAt).Abs() < copyDelays[at.Copies-1]:
		return ""
	case at.SentAt.IsZero():
		return to.firstMessage(append(j.announcedExcept(pending), pending...), now)
	case len(pending) == 0 && at.Failed: // The notices have become obsolete, and only a delivery can show that the receiver works again.
		return to.compose("notifications work again, and there is nothing new", nil, now)
	case len(pending) == 0, now.Sub(at.SentAt).Abs() < minInterval:
		return ""
	case now.Sub(pending[len(pending)-1].At).Abs() < quietPeriod && now.Sub(pending[0].At) < maxWait:
		return ""
	default:
		return to.message(pending, now)
	}
}

// Suspended reports whether a receiver has not confirmed several copies of its message. The next attempt waits for a new notice.
func (j *Journal) Suspended(id string) bool {
	at := j.Receivers[id]
	return at.Copies > len(copyDelays) && at.Copied == j.Last
}

// Unconfirmed reports whether a receiver may have got a message since its last confirmed delivery.
func (j *Journal) Unconfirmed(id string) bool { return j.Receivers[id].Copies > 0 }

// announcedExcept returns a notice for each announced problem that has none among the given notices.
func (j *Journal) announcedExcept(others []notice) (all []notice) {
	listed := map[findings.Key]bool{}
	for _, n := range others {
		listed[n.Key] = true
	}
	for _, e := range j.Entries {
		if !e.Announced.IsZero() && !listed[e.Key] {
			all = append(all, notice{Problem: e.Problem, Change: began})
		}
	}
	return all
}

// Delivered records that a receiver has accepted the message that [Journal.Due] returned.
func (j *Journal) Delivered(id string, now time.Time) {
	j.Receivers[id] = position{Number: j.Last, SentAt: now}
	j.trim()
}

// Failed records that a receiver has not accepted the message that [Journal.Due] returned.
func (j *Journal) Failed(id string, mayHaveArrived bool, now time.Time) {
	at := j.Receivers[id]
	at.Failed = true
	if mayHaveArrived {
		at.Copies++
		at.Copied, at.CopiedAt = j.Last, now
	}
	j.Receivers[id] = at
}

// trim removes the notices that no receiver needs.
func (j *Journal) trim() {
	oldest := j.Last
	for _, at := range j.Receivers {
		oldest = min(oldest, at.Number)
	}
	j.Log = slices.DeleteFunc(j.Log, func(n notice) bool { return n.Number <= oldest })
}
