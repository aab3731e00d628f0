package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// ExpiresAnnotation holds the time at which a bundle is deleted, in RFC 3339. It is stored in the manifest, so that it outlives the
// TenantExport.
const ExpiresAnnotation = "expires"

// expiries returns the expiry times of a finished export's bundles. It returns nil if any of the bundles does not expire.
func expiries(export *v1alpha1.TenantExport) (all []time.Time) {
	for _, e := range export.Status.Environments {
		switch {
		case !e.Phase.Final(), e.Sealed() && e.End().IsZero():
			return nil
		case e.Sealed():
			all = append(all, e.End())
		}
	}
	return all
}

// expire deletes everything whose time has come. It returns the delay until the next check.
func (s *syncer) expire(ctx context.Context, c *Catalog) (time.Duration, error) {
	t, err := s.readTenant(ctx, c)
	if err != nil {
		return 0, err
	}
	if err := s.updatePeriods(ctx, c, t); err != nil {
		// Delete no obsolete backup, because its period may have been cancelled.
		t.exports = slices.DeleteFunc(t.exports, func(x v1alpha1.TenantExport) bool { return isUnrequested(&x) })
		_, deleting := s.deleteExpired(ctx, c, t)
		return 0, errors.Join(err, deleting)
	}
	again, err := s.deleteExpired(ctx, c, t)
	period := c.Settings.KeepObsolete.Duration()
	if period == 0 {
		return again, err
	}
	nextFinished, deleting := s.deleteFinished(ctx, t, period)
	nextSweep, sweeping := s.sweepComposeSecrets(ctx, c, t, period)
	return min(again, nextFinished, nextSweep), errors.Join(err, deleting, sweeping)
}

// isUnrequested reports whether an export holds a scheduled backup or a safety copy that can become obsolete.
func isUnrequested(export *v1alpha1.TenantExport) bool {
	return slices.ContainsFunc(export.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Obsolescence != nil })
}

// deleteExpired deletes each export whose last bundle has expired, with its bundles. It returns the delay until the next check.
func (s *syncer) deleteExpired(ctx context.Context, c *Catalog, t *tenantState) (again time.Duration, err error) {
	again = syncInterval
	var due []*v1alpha1.TenantExport
	for i := range t.exports {
		export := &t.exports[i]
		times := expiries(export)
		if len(times) == 0 || isUnrequested(export) && t.isAwaited(export.Status.Environments[0].Name) {
			continue
		}
		if left := slices.MaxFunc(times, time.Time.Compare).Sub(t.now); left > 0 {
			again = min(again, left)
			continue
		}
		due = append(due, export)
	}
	// Delete the newest first, so that incremental bundles are gone before their bases.
	started := func(x *v1alpha1.TenantExport) time.Time {
		return cmp.Or(x.Status.Environments[0].StartedAt, &x.CreationTimestamp).Time
	}
	slices.SortFunc(due, func(a, b *v1alpha1.TenantExport) int { return started(b).Compare(started(a)) })
	for _, export := range due {
		err = errors.Join(err, s.remove(ctx, c, export))
	}
	return again, errors.Wrap(err, "cannot delete an expired bundle")
}

// remove deletes an export and its bundles. It postpones the deletion while a restore reads from a bundle, or another bundle refers to one.
func (s *syncer) remove(ctx context.Context, c *Catalog, export *v1alpha1.TenantExport) error {
	for _, e := range export.Status.Environments {
		if !e.Sealed() {
			continue
		}
		if read, err := s.beingRestored(ctx, e.Bundle); read || err != nil {
			return err
		}
		_, err := c.Bundle(ctx, e.Bundle) // Open the bundle to verify that it belongs to this tenant.
		if err == nil {
			err = bundle.Remove(ctx, c.Buckets, e.Bundle)
		}
		switch reason := bundle.ReasonOf(err); {
		case reason == bundle.BundleNeeded:
			return nil
		case err != nil && reason == "":
			return err
		}
	}
	return ensure.Delete(ctx, s.Client, export)
}

func (s *syncer) beingRestored(ctx context.Context, id string) (bool, error) {
	restores, origins := &v1alpha1.TenantRestoreList{}, &v1alpha1.OriginList{}
	err := errors.Join(s.Client.List(ctx, restores), s.Client.List(ctx, origins))
	reads := func(p v1alpha1.Progress) bool { return p.Bundle == id && !p.Phase.Final() }
	restoring := func(r v1alpha1.TenantRestore) bool {
		return reads(r.Status.Progress) || slices.ContainsFunc(r.Status.Environments, func(e v1alpha1.EnvironmentRestore) bool { return reads(e.Progress) })
	}
	return slices.ContainsFunc(restores.Items, restoring) ||
		slices.ContainsFunc(origins.Items, func(o v1alpha1.Origin) bool { return reads(o.Status.AtProvider) }), err
}
