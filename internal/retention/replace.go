package retention

import (
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/clockskew"
)

// isReplaced reports whether a backup that stays makes b dispensable.
func (d *decider) isReplaced(b Backup) bool {
	owner := d.Owner(b)
	if heir := d.heirOf(b); d.cause == Leftover && heir != nil {
		owner = heir.UID
	}
	return slices.ContainsFunc(d.indexed().byKey[b.Key()], func(newer Backup) bool {
		// A backup with copied database files is a seed, which a backup with dumps does not replace.
		sameUse := d.cause != Space || newer.Export.Spec.Files == b.Export.Spec.Files
		return !d.going[newer] && sameUse && d.succeeds(newer, b) && d.lastsAsLong(newer, b) && d.Owner(newer) == owner
	})
}

// succeeds reports whether newer is a later good backup that omits nothing which b has, and which everybody who can open b can also open.
func (s *State) succeeds(newer, b Backup) bool {
	return newer.Good() && newer.SafetyOf == "" && newer.Began().After(b.Began()) && !clockskew.InFuture(newer.Began(), s.Now) &&
		opensWith(newer.Encryption, b.Encryption) && !s.isMissing(newer) && len(newOmissions(newer, b)) == 0 &&
		(s.Stored == nil || !slices.ContainsFunc(newer.bases(), func(id string) bool { return !s.Stored[id] }))
}

// opensWith reports whether a backup opens with each of the given keys. nil stands for the platform's key.
func opensWith(backup, keys *v1alpha1.Encryption) bool {
	if backup == nil || keys == nil {
		return backup == keys
	}
	return !slices.ContainsFunc(keys.Recipients, func(r string) bool { return !slices.Contains(backup.Recipients, r) })
}

// lastsAsLong reports whether newer ends no earlier than b, even if their environment is deleted now. Scheduled backups replace each other
// whatever their periods, because a shorter spec.backup.keepObsolete applies to new backups.
func (s *State) lastsAsLong(newer, b Backup) bool {
	end := newer.End()
	switch {
	case end.IsZero() && (newer.Period() == 0 || b.End().IsZero() && (b.Scheduled || b.SafetyOf != "")):
		return true
	case end.IsZero():
		end = s.Now.Add(newer.Period())
	}
	return !b.End().IsZero() && !end.Before(b.End())
}

// isOutlasted reports whether a newer backup of the same environment has all of b's data, and remains after the given time.
func (s *State) isOutlasted(b Backup, until time.Time) bool {
	return len(b.Hold.Losses) == 0 && slices.ContainsFunc(s.indexed().byKey[b.Key()], func(newer Backup) bool {
		end := newer.End()
		return (end.IsZero() || end.After(until)) && s.succeeds(newer, b) && s.Owner(newer) == s.Owner(b)
	})
}
