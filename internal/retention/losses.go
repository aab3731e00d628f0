package retention

import (
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/clockskew"
)

// HoldPeriod is the minimum time for which the last backup before a loss is retained. It is also how long a refused clone, a lost volume
// and an unfinished restore retain a backup.
const HoldPeriod = 30 * 24 * time.Hour

// Hold postpones every automatic deletion of a backup until at least the given time.
func Hold(e *v1alpha1.EnvironmentExport, until time.Time) {
	if e.Hold.Until == nil || until.After(e.Hold.Until.Time) {
		e.Hold.Until = new(metav1.NewTime(until).Rfc3339Copy())
	}
}

func (s *State) isHeld(b Backup) bool { return b.Hold.Until != nil && b.Hold.Until.After(s.Now) }

// A newLoss is a loss that no status has recorded yet.
type newLoss struct {
	v1alpha1.Loss
	// before is the last backup that has the data, and after is the first backup without it.
	before, after Backup
}

// HasNewLosses reports whether [State.RecordLosses] would find a loss in the exports.
func HasNewLosses(exports []v1alpha1.TenantExport, now time.Time) bool {
	return len((&State{Now: now, Backups: BackupsOf(exports)}).newLosses()) > 0
}

// RecordLosses holds the last backup before each new loss for the given period, or for [HoldPeriod] if that is longer. The record is
// needed because the backups that show a loss are rotated away, and a store may grow again with other data. It also ends the report of
// each loss that is over or accepted.
func (s *State) RecordLosses(period time.Duration) {
	losses := s.newLosses()
	for i, l := range losses {
		losses[i].Reported = isSuspicious(l.Reason) && !s.isRecurring(l)
	}
	for _, l := range losses {
		l.before.Hold.Losses = append(l.before.Hold.Losses, l.Loss)
		Hold(l.before.EnvironmentExport, s.Now.Add(max(period, HoldPeriod)))
	}
	for _, l := range losses {
		s.markEarlier(l)
	}
	for _, b := range s.Backups {
		for i, l := range b.Hold.Losses {
			b.Hold.Losses[i].Reported = l.Reported && s.lasts(b, l)
		}
	}
}

// isSuspicious reports whether a loss is unlikely to be intended. Users remove stores from their claims, and caches shrink.
func isSuspicious(reason v1alpha1.LossReason) bool {
	return reason == v1alpha1.LossOmitted || reason == v1alpha1.LossEmptied
}

// isRecurring reports whether a store was already emptied within the period, as a cache is.
func (s *State) isRecurring(l newLoss) bool {
	return l.Reason == v1alpha1.LossEmptied && slices.ContainsFunc(s.history(l.before), func(b Backup) bool {
		earlier := findLoss(b.Hold.Losses, l.Name)
		return s.isHeld(b) && earlier != nil && earlier.Reason == v1alpha1.LossEmptied
	})
}

// markEarlier records a loss on the earlier backups that have the data too, without holding them. Otherwise the same loss would be found
// again once the held backup has been deleted.
func (s *State) markEarlier(l newLoss) {
	for _, b := range s.history(l.before) {
		if b.Began().Before(l.before.Began()) && findLoss(b.Hold.Losses, l.Name) == nil && findLoss(compare(l.after, b).losses, l.Name) != nil {
			b.Hold.Losses = append(b.Hold.Losses, v1alpha1.Loss{Name: l.Name, Reason: l.Reason})
		}
	}
}

// lasts reports whether the newest backup still shows a loss of b, and no user has accepted that.
func (s *State) lasts(b Backup, l v1alpha1.Loss) bool {
	later := s.later(b)
	if len(later) == 0 || slices.ContainsFunc(later, Backup.isAccepted) {
		return false
	}
	current := findLoss(compare(later[0], b).losses, l.Name)
	return current != nil && current.Reason == l.Reason
}

// isAccepted reports whether a user has confirmed that a backup may have less data than the earlier ones.
func (b Backup) isAccepted() bool {
	return b.Export.Annotations[names.AnnotationSizeAccepted] == "true"
}

// hasNewAcceptance reports whether a backup has been accepted, and the earlier backups have not recorded that yet.
func (s *State) hasNewAcceptance(b Backup) bool {
	return b.isAccepted() && slices.ContainsFunc(s.history(b), func(earlier Backup) bool {
		return earlier.Began().Before(b.Began()) && slices.ContainsFunc(earlier.Hold.Losses, func(l v1alpha1.Loss) bool { return l.Reported })
	})
}

// history returns the backups of b's environment that can be compared, newest first. A safety copy has only the data that its restore
// replaces.
func (s *State) history(b Backup) []Backup {
	owner := s.Owner(b)
	return slices.DeleteFunc(slices.Clone(s.indexed().byKey[b.Key()]), func(other Backup) bool { return !s.isComparable(other) || s.Owner(other) != owner })
}

func (s *State) isComparable(b Backup) bool {
	return b.Sealed() && b.SafetyOf == "" && !clockskew.InFuture(b.Began(), s.Now)
}

// later returns the part of b's history that is newer than b, newest first.
func (s *State) later(b Backup) []Backup { return newerThan(s.history(b), b) }

func newerThan(history []Backup, b Backup) []Backup {
	if i := slices.IndexFunc(history, func(other Backup) bool { return !other.Began().After(b.Began()) }); i >= 0 {
		return history[:i]
	}
	return history
}

func (s *State) newLosses() (all []newLoss) {
	seen := map[Backup]bool{}
	for _, newest := range s.Backups {
		if seen[newest] || !s.isComparable(newest) {
			continue
		}
		history := s.history(newest)
		for _, b := range history {
			seen[b] = true
			all = append(all, s.newLossesOf(b, newerThan(history, b))...)
		}
	}
	return all
}

// newLossesOf compares a backup with the later ones, until each part of its data is either missing, or is in a backup that can be restored
// in its place.
func (s *State) newLossesOf(b Backup, later []Backup) (all []newLoss) {
	known := slices.Clone(b.Hold.Losses)
	var open []string // nil stands for all data.
	isOpen := func(name string) bool { return open == nil || slices.Contains(open, name) }
	for _, newer := range slices.Backward(later) {
		c := compare(newer, b)
		for _, l := range c.losses {
			if isOpen(l.Name) && findLoss(known, l.Name) == nil {
				known = append(known, l)
				all = append(all, newLoss{l, b, newer})
			}
		}
		if !newer.Good() || s.isMissing(newer) || !opensWith(newer.Encryption, b.Encryption) {
			continue
		}
		open = slices.DeleteFunc(c.undecided, func(name string) bool { return !isOpen(name) })
		if len(open) == 0 {
			break
		}
	}
	return all
}

// A LastingLoss is a loss that users should be told about.
type LastingLoss struct {
	v1alpha1.Loss
	// Held is the last backup with the data. Newest is the environment's newest backup, which still does not have it.
	Held, Newest Backup
}

// LastingLosses returns the recorded losses that are unlikely to be intended, and that no user has accepted. It omits environments without
// scheduled backups.
func (s *State) LastingLosses() (all []LastingLoss) {
	for _, b := range s.Backups {
		for _, l := range b.Hold.Losses {
			if !l.Reported || !s.isHeld(b) || !s.lasts(b, l) {
				continue
			}
			if later := s.later(b); slices.ContainsFunc(later, func(newer Backup) bool { return newer.Scheduled }) {
				all = append(all, LastingLoss{l, b, later[0]})
			}
		}
	}
	return all
}
