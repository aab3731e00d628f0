package catalog

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// Annotations in the manifest of a backup that no user requested. Releases before v0.9.0 ignore them.
const (
	// compositeAnnotation holds the UID of the environment's composite, which identifies the environment in UsageEvents.
	compositeAnnotation = "composite"
	// keepObsoleteAnnotation holds the Tenant's spec.backup.keepObsolete at the time of the backup.
	keepObsoleteAnnotation = "keepObsolete"
	// defaultsAnnotation is "true" if the platform's backup defaults may delete the backup. Releases before v0.11.0 do not write it.
	defaultsAnnotation = "defaults"
)

// keepObsolete returns the effective value of the Tenant's spec.backup.keepObsolete, or "" if obsolete backups have no end.
func (c *Catalog) keepObsolete() steading.Period { return backupdefaults.KeepObsolete(&c.Settings) }

// MarkUnrequested records in the manifest of a scheduled backup or a safety copy what [v1alpha1.Obsolescence] is derived from. It does not
// change the manifest of any other backup.
func (c *Catalog) MarkUnrequested(m *bundle.Manifest, composite types.UID) {
	if !m.Scheduled && !m.IsSafetyCopy() {
		return
	}
	if m.Annotations == nil {
		m.Annotations = map[string]string{}
	}
	m.Annotations[compositeAnnotation] = string(composite)
	m.Annotations[defaultsAnnotation] = "true"
	if period := c.keepObsolete(); period != "" {
		m.Annotations[keepObsoleteAnnotation] = string(period)
	}
}

// obsolescenceOf returns the initial state of a backup that [Catalog.MarkUnrequested] has marked, or nil.
func obsolescenceOf(m bundle.Manifest) *v1alpha1.Obsolescence {
	composite, period := m.Annotations[compositeAnnotation], steading.Period(m.Annotations[keepObsoleteAnnotation])
	if composite == "" {
		return nil
	}
	return &v1alpha1.Obsolescence{
		TenantUID: types.UID(m.TenantUID), CompositeUID: types.UID(composite), MinPeriod: period, Period: period,
		DefaultsApply: m.Annotations[defaultsAnnotation] == "true",
	}
}

// updatePeriod starts, extends or cancels the period of a backup.
//
// A period starts at the current time, and not at the time of its cause. A backup therefore always gets a whole period, even if its
// TenantExport was recreated, or if the provider was down.
func (s *syncer) updatePeriod(ctx context.Context, c *Catalog, t *tenantState, e *v1alpha1.EnvironmentExport) error {
	o := e.Obsolescence
	if o == nil {
		return nil
	}
	c.extendPeriod(o)
	var obsolete bool
	var err error
	switch {
	case o.Period == "":
	case e.SafetyOf != "":
		obsolete = !t.needsSafetyCopy(e)
	default:
		obsolete, err = s.followEnvironment(ctx, t, e)
	}
	if !obsolete {
		o.Since = nil
	} else if o.Since == nil {
		o.Since = new(metav1.NewTime(t.Now).Rfc3339Copy())
	}
	return err
}

// extendPeriod sets how long a backup is retained once it is obsolete. The period never shrinks, because users have seen it. It is empty if
// spec.backup.keepObsolete does not apply to the backup.
//
// The backups of another Tenant get no period, even if this Tenant has adopted them. A recovered platform cannot be distinguished from a
// second platform, whose environments say nothing about the purpose of the first platform's backups.
func (c *Catalog) extendPeriod(o *v1alpha1.Obsolescence) {
	current, shown := c.keepObsolete(), o.Period
	o.Period = ""
	if o.MinPeriod == "" || o.TenantUID != c.Tenant.UID {
		return
	}
	if c.Settings.KeepObsolete == "" && !o.DefaultsApply { // A new default gives no end to a backup that had none.
		current = ""
	}
	for _, period := range []steading.Period{shown, current} {
		if period.Duration() > o.MinPeriod.Duration() {
			o.MinPeriod = period
		}
	}
	if current != "" {
		o.Period = o.MinPeriod
	}
}

// followEnvironment reports whether the deletion or expiry of a scheduled backup's environment is recorded. If the environment has been
// recreated from this backup or a later one, followEnvironment assigns the backup to the new environment instead.
func (s *syncer) followEnvironment(ctx context.Context, t *tenantState, e *v1alpha1.EnvironmentExport) (deleted bool, err error) {
	o := e.Obsolescence
	for range maxLineage {
		next := t.successorOf(e)
		if next == "" || t.isDeployed(o.CompositeUID) {
			break
		}
		reassign(e, next)
	}
	if t.isDeployed(o.CompositeUID) {
		return false, nil
	}
	var deletedAt time.Time
	if o.Since != nil { // Do not read the record again, because it may have been pruned.
		deletedAt = o.Since.Time
	} else {
		deletedAt, err = s.deletionOf(ctx, t, o.CompositeUID)
	}
	// A copy under another name counts only if it was restored after the deletion. That is how an expired environment is recreated.
	i := slices.IndexFunc(t.heirs, func(h heir) bool {
		return h.continues(e) && (h.name == e.Name || !deletedAt.IsZero() && !h.restoredAt.Before(deletedAt))
	})
	if i < 0 {
		return !deletedAt.IsZero(), err
	}
	reassign(e, t.heirs[i].composite)
	if t.heirs[i].inPlace { // The backups that were taken of the empty environment must not displace this one before the next are taken.
		retention.GiveNotice(e, t.Now)
	}
	return false, err
}

// deletionOf returns when the environment with the given composite was deleted or expired. It returns zero if that is not recorded.
//
// The record is the UsageEvent Deleted, which provider-runtime creates after it has removed an environment, and before it lets the claim
// go. An environment that is merely absent has no such event.
func (s *syncer) deletionOf(ctx context.Context, t *tenantState, composite types.UID) (time.Time, error) {
	if at, ok := t.deletions[composite]; ok {
		return at, nil
	}
	at, err := s.lastDeletion(ctx, t, client.MatchingLabels{names.LabelComposite: string(composite)})
	t.deletions[composite] = at
	return at, err
}

// lastDeletion returns the time of the tenant's newest UsageEvent Deleted with the given labels, or zero. It ignores the events of an
// earlier Tenant with the same name, which a recovery brings back.
func (s *syncer) lastDeletion(ctx context.Context, t *tenantState, of client.MatchingLabels) (last time.Time, _ error) {
	events := &runtimev1.UsageEventList{}
	if err := s.rights.Uncached.List(ctx, events, client.InNamespace(names.SystemNamespace), of); err != nil {
		return last, errors.Wrap(err, "cannot list UsageEvents")
	}
	for _, e := range events.Items {
		if e.Spec.Transition == runtimev1.TransitionDeleted && e.Spec.TenantUID == t.claimUID && e.Spec.Time.After(last) {
			last = e.Spec.Time.Time
		}
	}
	return last, nil
}
