package journal

import (
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/notification/findings"
)

const (
	// reminderInterval is the time after which an unsolved problem is sent again.
	reminderInterval = 7 * 24 * time.Hour

	// A problem counts as solved once it has been absent for solvedAfter, or for solvedAfterFlapping if it has disappeared and returned.
	solvedAfter         = 5 * time.Minute
	solvedAfterFlapping = time.Hour
	// solvedAfterRelapse applies if the problem has returned after it was sent as solved. No pause is that long on a day on which the
	// problem is mostly present, so such a day has at most three notices.
	solvedAfterRelapse = 12 * time.Hour
	// relapsePeriod is how long after a problem's end its return counts as a relapse.
	relapsePeriod = 24 * time.Hour

	// recoveryRatio is how many minutes without a problem offset one minute with it. Short failures therefore add up only if they are frequent.
	recoveryRatio = 10
)

// An entry is a problem that is present, or has not been absent for long enough.
type entry struct {
	findings.Problem

	// Began is when the problem last appeared.
	Began time.Time `json:"began"`
	// Earlier is how long the problem was present before Began, less what its absence has offset.
	Earlier time.Duration `json:"earlier,omitempty"`
	// Announced is when the last notice about the present problem was appended. It is zero before that, and once the problem is solved.
	Announced time.Time `json:"announced,omitzero"`
	// Notice is the period of notice that applied to an expiry when it was last checked.
	Notice time.Duration `json:"notice,omitempty"`
	// Expected is true for an expiry that a user has set inside its period of notice.
	Expected bool `json:"expected,omitempty"`
	// AbsentSince is zero while the problem is present.
	AbsentSince time.Time `json:"absentSince,omitzero"`
	Flapping    bool      `json:"flapping,omitempty"`
	// WasSolved is true if the problem has been sent as solved.
	WasSolved bool `json:"wasSolved,omitempty"`
}

func isExpiry(p findings.Problem) bool { return p.Topic.Notices() != nil }

// updatePresent applies a problem that is present, and returns the notice that is due, or "".
func (e *entry) updatePresent(p findings.Problem, now time.Time) change {
	if !e.AbsentSince.IsZero() {
		e.Earlier = e.remaining(now)
		e.Began, e.AbsentSince = now, time.Time{}
		e.Flapping = true
	}
	period := periodOf(p, now)
	// A deadline that has moved closer, or has been missed and set again, contradicts the last warning.
	moved := p.Deadline.Before(e.Deadline) || p.Deadline.After(e.Deadline) && !now.Before(e.Deadline)
	nowLost := e.Reason == steading.ReasonVolumeDeleting && p.Reason == steading.ReasonVolumeLost
	moreUrgent := period < e.Notice || moved || nowLost
	e.Problem, e.Notice = p, period
	e.Expected = e.Expected && p.Requested
	switch {
	case e.Expected, e.Announced.IsZero() && e.Earlier+now.Sub(e.Began) < p.Topic.Delay():
		return ""
	case e.Announced.IsZero(), moreUrgent:
		return began
	case !isExpiry(p) && now.Sub(e.Announced) >= reminderInterval:
		return unsolved
	default:
		return ""
	}
}

// remaining returns the part of an absent problem's duration that its absence has not offset yet.
func (e *entry) remaining(now time.Time) time.Duration {
	return max(0, e.Earlier+e.AbsentSince.Sub(e.Began)-now.Sub(e.AbsentSince)/recoveryRatio)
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

// updateAbsent applies the state of a problem that is not present. It returns the notice that is due, or "", and whether to keep the entry.
func (e *entry) updateAbsent(state findings.State, now time.Time) (due change, keep bool) {
	announced := !e.Announced.IsZero()
	switch absent := now.Sub(e.AbsentSince); {
	case state == findings.Obsolete, state == findings.Solved && isExpiry(e.Problem):
		return "", false
	case state == findings.Unknown && announced:
		e.AbsentSince = time.Time{}
	case e.AbsentSince.IsZero():
		e.AbsentSince = now
	case !announced:
		return "", absent < solvedAfter || e.remaining(now) > 0 || e.WasSolved && absent < relapsePeriod
	case absent >= e.solvedAfter():
		// A relapse has to last for the topic's whole delay again.
		*e = entry{Problem: e.Problem, Began: e.AbsentSince, AbsentSince: e.AbsentSince, WasSolved: true}
		return solved, true
	}
	return "", true
}

func (e *entry) solvedAfter() time.Duration {
	switch {
	case e.WasSolved:
		return solvedAfterRelapse
	case e.Flapping:
		return solvedAfterFlapping
	default:
		return solvedAfter
	}
}
