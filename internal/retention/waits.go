package retention

import (
	"fmt"
	"slices"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// A Wait is an environment that needs a backup, but cannot restore it until a user acts. It may be forgotten, so it retains the backup only
// for [HoldPeriod], and then for a notice.
type Wait struct {
	// Environment is the environment that waits, and Cause describes why.
	Environment Key
	Cause       string
	// Until is when the notice begins.
	Until time.Time

	needs func(*State, Backup) bool
}

// End returns when the notice after the wait ends. It returns zero if the wait does not end by itself.
func (w *Wait) End() time.Time {
	if w.Until.Equal(never) {
		return time.Time{}
	}
	return w.Until.Add(Grace)
}

func waitsOf(claims []steading.Environment, releases []runtimev1.Release, origins []v1alpha1.Origin) (all []Wait) {
	for i := range origins {
		if o := &origins[i]; o.Status.AtProvider.Reason == steading.ReasonBundleRefused && o.DeletionTimestamp == nil {
			all = append(all, waitsOfRefusedClone(o)...)
		}
	}
	// damagedUntil holds the end of the wait for each environment whose data is lost or inconsistent.
	damagedUntil := map[Key]time.Time{}
	for i := range claims {
		key, c := Key{claims[i].Namespace, claims[i].Name}, claims[i].Status.GetCondition(steading.ConditionDataKept)
		lost := c.Reason == steading.ReasonVolumeLost || c.Reason == steading.ReasonVolumeDeleting
		if lost || c.Reason == steading.ReasonRestoreUnfinished {
			damagedUntil[key] = c.LastTransitionTime.Add(HoldPeriod)
		}
		if lost {
			all = append(all, Wait{key, fmt.Sprintf("environment %s has lost a volume", key.Name), damagedUntil[key], func(s *State, b Backup) bool {
				return b.Key() == key && s.isNewestGood(b)
			}})
		}
	}
	for i := range releases {
		id, r := releases[i].Spec.ForProvider.Identity, releases[i].Status.AtProvider.UnfinishedRestore
		if r == nil {
			continue
		}
		key := Key{names.TenantNamespace(id.Tenant), id.Environment}
		until, reported := damagedUntil[key]
		if !reported { // The claim's condition follows the Release.
			until = never
		}
		all = append(all, Wait{key, fmt.Sprintf("the restore of environment %s is unfinished", key.Name), until, func(_ *State, b Backup) bool {
			return b.Export.Namespace == key.Namespace && (b.isNamed(r.Export) || b.isNamed(r.SafetyExport))
		}})
	}
	return all
}

// waitsOfRefusedClone returns the waits of a clone for the backups of its own tenant. A refused clone may have no access to another
// tenant's backups.
func waitsOfRefusedClone(o *v1alpha1.Origin) []Wait {
	key := Key{o.Spec.ForProvider.Claim.Namespace, o.Spec.ForProvider.Claim.Name}
	r, cause := newReader(&o.Status.AtProvider, o.Spec.ForProvider.From, key), fmt.Sprintf("the clone %s is refused", key.Name)
	if r.source.Namespace != key.Namespace || r.bundle != "" {
		return nil
	}
	requests := func(s *State, b Backup) bool {
		return b.Key() == r.source && (b.isNamed(r.export) || r.export == "" && s.isNewestGood(b))
	}
	// As a reader, the clone retains the backups of a deleted environment without a limit. The second wait lets users know.
	reads := func(s *State, b Backup) bool { return s.holds(&r, b) }
	return []Wait{{key, cause, o.CreationTimestamp.Add(HoldPeriod), requests}, {key, cause, never, reads}}
}

// isNewestGood reports whether a restore that names no backup may need b. The environment's later backups may have other keys, or may be
// for another use.
func (s *State) isNewestGood(b Backup) bool {
	return b.Good() && b.SafetyOf == "" && !slices.ContainsFunc(s.indexed().byKey[b.Key()], func(newer Backup) bool {
		return newer.Export.Spec.Files == b.Export.Spec.Files && s.succeeds(newer, b)
	})
}

// WaitFor returns the wait that retains a backup for the longest time, or nil. The wait may have ended.
func (s *State) WaitFor(b Backup) (longest *Wait) {
	for i := range s.waits {
		if w := &s.waits[i]; (longest == nil || w.Until.After(longest.Until)) && b.Sealed() && b.Began().Before(w.Until) && w.needs(s, b) {
			longest = w
		}
	}
	return longest
}

// isWaitedFor reports whether a wait for a backup has not ended, or has not been followed by a notice yet.
func (s *State) isWaitedFor(b Backup) bool {
	w := s.WaitFor(b)
	return w != nil && (w.Until.After(s.Now) || b.Notice == nil || b.Notice.Until.Time.Before(w.Until.Add(Grace)))
}

// hasWaitEnded reports whether a wait for a backup has ended, and its notice is due.
func (s *State) hasWaitEnded(b Backup) bool {
	return s.isWaitedFor(b) && !s.WaitFor(b).Until.After(s.Now)
}
