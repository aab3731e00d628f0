package lifetime

import (
	"maps"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// A backup holds what a user has seen of a bundle.
type backup struct {
	bundle.Manifest
	// source is the environment that was backed up. owner is the same, or an environment with that name that has certainly inherited the
	// backup.
	source, owner *environment
	// history holds the backups that source owned at the time.
	history []*backup
	// base is empty for a full backup.
	base   string
	stored bool
	// shown is the last date that was shown while the clock was right. noticed is true if that date is a notice.
	shown   time.Time
	noticed bool
	// missed is true if the platform was down for more than an hour after that date.
	missed bool
	// promise is set if the backup is the last copy of some data before a loss.
	promise promise
	// lost names the stores and Secrets of this backup that a later backup did not have.
	lost []string
	// inheritable is true if an environment was recreated from this backup or from a later one.
	inheritable bool
	// deletedBy is who has named the bundle in a command since the last check.
	deletedBy deleter
}

type deleter int

const (
	nobody deleter = iota
	doctor
	person
)

// family returns the first environment that is connected to e by complete restores.
func (s *sequence) family(e *environment) *environment {
	for s.restoredFrom[e] != nil {
		e = s.restoredFrom[e]
	}
	return e
}

func (s *sequence) isLive(e *environment) bool {
	return s.environments[e.claim.Name] == e && e.final == nil && s.blocked[e] == nil && e.claim.Status.Power != ""
}

// noteRecreation records that a whole backup has been restored into an environment.
func (s *sequence) noteRecreation(e *environment, from *backup) {
	s.noteNewBackups() // The safety copy precedes the recreation.
	source := from.owner
	if a, b := s.family(e), s.family(source); a != b {
		s.restoredFrom[a] = b
	}
	e.contents = maps.Clone(s.store.contents[from.ID])
	for _, b := range s.backups {
		b.inheritable = b.inheritable || s.family(b.owner) == s.family(e) && !b.CreatedAt.After(from.CreatedAt)
	}
	alone := !slices.ContainsFunc(s.live(), func(other *environment) bool { return other != e && s.family(other) == s.family(e) })
	if !alone || s.environments[source.claim.Name] != e || s.tenant.Spec.Backup.KeepObsolete == steading.KeepForever || from.TenantUID != string(s.home.Spec.ForProvider.Identity.UID) {
		return
	}
	for _, b := range s.backups {
		if !b.CreatedAt.After(from.CreatedAt) && (b.source == from.source || slices.Contains(from.history, b)) {
			b.owner = e
		}
	}
}

// check compares the bucket and the API server with what users have been promised.
func (s *sequence) check() {
	s.Helper()
	files, exports := s.store.bucket.Objects(), s.exports()
	for key, content := range s.uncopied {
		files[key] = content
	}
	records := map[string]*v1alpha1.EnvironmentExport{}
	for _, x := range exports {
		for i, e := range x.Status.Environments {
			records[e.Bundle] = &x.Status.Environments[i]
		}
	}
	s.noteNewBackups()
	var removed []*backup
	for _, b := range s.backups {
		was := b.stored
		b.stored = hasOwnFiles(files, b.Manifest)
		if was && !b.stored {
			removed = append(removed, b)
		}
	}
	for _, b := range removed {
		s.counts["removed backups"]++
		s.checkPromises(b)
		s.checkRemoval(b, records)
	}
	for _, b := range s.backups {
		if b.stored && b.base != "" && !s.backup(b.base).stored {
			s.violate("base", "%s has lost its base %s", b.ID, b.base)
		}
		if e := records[b.ID]; b.stored && e != nil && s.skew == 0 {
			s.checkDate(b, e)
		}
		b.deletedBy, b.missed = nobody, false
	}
	for e, b := range s.loading {
		if !b.stored {
			s.violate("reader", "%s was deleted after the clone %s had accepted it", b.ID, e.claim.Name)
		}
	}
	for e, deletion := range s.blocked {
		if !slices.ContainsFunc(deletion.Awaited(exports), precedence.AwaitedBackup.Blocks) {
			s.violate("blocked", "nobody has acted, but the deletion of %s is no longer blocked", e.claim.Name)
		}
	}
}

// noteNewBackups adds the bundles that have been written since the last call.
func (s *sequence) noteNewBackups() {
	for _, m := range s.store.sealed[len(s.backups):] {
		source := s.store.sources[m.ID]
		b := &backup{Manifest: m, source: source, owner: source, stored: true}
		b.history = s.storedBackups(func(earlier *backup) bool { return earlier.owner == source })
		if base := m.Artifacts[0].Base; base != nil {
			b.base = base.Bundle
		}
		s.noteLosses(b)
		s.backups = append(s.backups, b)
		s.counts["backups"]++
	}
}

func (s *sequence) backup(id string) *backup {
	s.noteNewBackups()
	return s.backups[slices.IndexFunc(s.backups, func(b *backup) bool { return b.ID == id })]
}

func (s *sequence) checkDate(b *backup, e *v1alpha1.EnvironmentExport) {
	s.Helper()
	switch end := e.End(); {
	case end.IsZero() && s.tenant.Spec.Backup.KeepObsolete == steading.KeepForever:
		b.shown = time.Time{}
	case end.IsZero():
		if b.Scheduled && b.shown.After(s.now()) && !b.noticed && e.Obsolescence.Period != "" && !b.inheritable {
			s.violate("recreation", "%s has lost its date, although its environment was recreated from an older backup", b.ID)
		}
	case end.Before(b.shown) && b.shown.After(s.now()):
		s.violate("earlier", "the date of %s has moved from %s to %s", b.ID, b.shown, end)
	case b.Scheduled && s.isLive(b.owner):
		s.violate("history", "%s ends at %s, although it is part of the history of a running environment", b.ID, end)
	case hasNotice(e) && end.After(s.now().Add(notice+time.Hour)):
		s.violate("withdrawal", "%s has a notice until %s", b.ID, end)
	default:
		b.shown, b.noticed = end, hasNotice(e)
	}
}

func (s *sequence) checkRemoval(b *backup, records map[string]*v1alpha1.EnvironmentExport) {
	s.Helper()
	// replaced reports whether a backup that is not a safety copy remains, opens with the same keys, and ends no earlier than the given time.
	replaced := func(until time.Time) bool {
		return slices.ContainsFunc(s.backups, func(other *backup) bool {
			if !other.stored || other.IsSafetyCopy() || other.Private != b.Private || s.family(other.owner) != s.family(b.owner) {
				return false
			}
			e := records[other.ID]
			return e == nil || e.End().IsZero() || !until.IsZero() && !e.End().Before(until)
		})
	}
	now := s.now().Add(-s.skew)
	isBase := slices.ContainsFunc(s.backups, func(other *backup) bool { return other.base == b.ID })
	switch {
	case b.deletedBy == person:
	case s.skew > 0 && (b.noticed || replaced(s.now())):
		// If the store shares the platform's clock, a jump ahead cannot be distinguished from downtime.
	case b.deletedBy == nobody && b.shown.After(now):
		s.violate("date", "%s was deleted at %s, although it was shown to last until %s", b.ID, now, b.shown)
	case b.deletedBy == nobody && b.missed && !b.noticed && !isBase && !replaced(now.Add(notice)):
		s.violate("notice", "%s was due at %s, and was deleted without notice at %s", b.ID, b.shown, now)
	case b.deletedBy == nobody && !b.shown.IsZero() && (!b.Scheduled || !s.isLive(b.owner)):
	case s.isLive(b.owner) && !replaced(b.shown):
		s.violate("replacement", "%s was deleted, and its environment has no backup that lasts as long and opens with the same keys", b.ID)
	}
}

// checkSchedule expects each running environment to have had a backup tonight.
func (s *sequence) checkSchedule() {
	s.Helper()
	s.noteNewBackups()
	for _, e := range s.live() {
		if !slices.ContainsFunc(s.backups, func(b *backup) bool { return b.owner == e && b.CreatedAt.Equal(s.now()) }) {
			s.violate("schedule", "%s has had no scheduled backup at %s", e.claim.Name, s.now())
		}
	}
}

// checkCleanUp expects a platform that is almost always down to delete what has a date, unless another backup depends on it.
func (s *sequence) checkCleanUp() {
	s.Helper()
	for _, x := range s.exports() {
		for _, e := range x.Status.Environments {
			// An imported backup no longer needs its base, but its TenantExport may still name it.
			needed := slices.ContainsFunc(s.backups, func(b *backup) bool { return b.stored && b.Artifacts[0].Layers()[0].Bundle == e.Bundle })
			if !e.End().IsZero() && e.End().Before(s.now()) && !needed {
				s.violate("clean-up", "%s remains, although it ended at %s", e.Bundle, e.End())
			}
		}
	}
}
