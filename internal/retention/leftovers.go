package retention

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
)

// Leftovers returns the backups of a tenant that doctor advises deleting.
func (s *State) Leftovers(tenant *steading.Tenant, events []runtimev1.UsageEvent) []Backup {
	namespace := names.TenantNamespace(tenant.Name)
	s = new(*s) // The state may cover several tenants.
	s.index = nil
	s.Backups = slices.DeleteFunc(slices.Clone(s.Backups), func(b Backup) bool { return b.Export.Namespace != namespace })
	s.leftoverAge = cmp.Or(backupdefaults.KeepObsolete(tenant.Spec.Backup), backupdefaults.KeepObsolete(nil)).Duration()
	s.adoptFrom = tenant.Annotations[names.AnnotationAdoptFrom]
	s.deleted = map[Key]time.Time{}
	for _, e := range events {
		if id := e.Spec.Identity; id.Tenant == tenant.Name && e.Spec.Transition == runtimev1.TransitionDeleted {
			key := Key{namespace, id.Environment}
			s.deleted[key] = latest(s.deleted[key], e.Spec.Time.Time)
		}
	}
	return s.Decide(Leftover, s.Backups).Delete
}

// objectionToLeftover returns why a backup is not a leftover, or "". A leftover is a backup that spec.backup.keepObsolete would have deleted
// by now, if that field applied to it.
func (d *decider) objectionToLeftover(b Backup) string {
	switch {
	case !b.Sealed() || d.isMissing(b):
		return "it has no files"
	case !b.Scheduled && b.SafetyOf == "", !b.End().IsZero(), b.Period() > 0:
		return "a user requested it, or it ends by itself"
	case d.Now.Sub(latest(b.Began(), b.Export.CreationTimestamp.Time)) < d.leftoverAge:
		return "it was taken or adopted less than a period ago"
	}
	heir := d.heirOf(b)
	switch {
	case heir == nil && d.Now.Sub(d.deleted[b.Key()]) < d.leftoverAge:
		return "its environment was deleted less than a period ago"
	case heir == nil:
		return ""
	case heir.DeletionTimestamp != nil, heir.AwaitsRestore(), heir.Status.GetCondition(steading.ConditionDataKept).Reason == steading.ReasonRestoreUnfinished:
		return "its environment is being deleted or restored"
	case b.SafetyOf != "", d.isFromBeforeRecovery(b, heir):
		return ""
	default:
		return "its environment exists"
	}
}

// isFromBeforeRecovery reports whether another Tenant took a backup, and its environment has been restored in this Tenant. No retention
// policy applies to such a backup.
func (s *State) isFromBeforeRecovery(b Backup, heir *steading.Environment) bool {
	adopted := s.adoptFrom != "" && b.Export.Spec.Trigger == v1alpha1.TriggerFound &&
		(b.Obsolescence == nil || strings.Contains(s.adoptFrom, string(b.Obsolescence.TenantUID)))
	return adopted && b.UID != heir.UID && heir.Status.GetCondition(steading.ConditionRestored).Reason == steading.ReasonRestored
}

// heirOf returns the Environment that may continue a backup's environment, or nil. That is the Environment with the same name, or a clone
// that was created after the deletion.
func (s *State) heirOf(b Backup) *steading.Environment {
	deleted := s.deletionOf(b)
	if c := s.claim(b.Key()); c != nil && (c.Status.Phase != steading.EnvironmentExpired || deleted.IsZero()) {
		return c
	}
	for i := range s.claims {
		c := &s.claims[i]
		cloned := c.Namespace == b.Export.Namespace && c.Spec.From != nil && c.Spec.From.Environment == b.Name
		if cloned && !deleted.IsZero() && !c.CreationTimestamp.Time.Before(deleted) && c.Status.Phase != steading.EnvironmentExpired {
			return c
		}
	}
	return nil
}

// deletionOf returns when the deletion of a backup's environment was recorded, or zero.
func (s *State) deletionOf(b Backup) time.Time {
	if at := s.deleted[b.Key()]; !at.Before(b.Began()) {
		return at
	}
	return time.Time{}
}

// wasDeletedLongAgo reports whether even the newest backup of a leftover's environment may go. An environment that is merely absent keeps
// its newest backup.
func (s *State) wasDeletedLongAgo(b Backup) bool {
	return !s.deletionOf(b).IsZero() && s.heirOf(b) == nil
}
