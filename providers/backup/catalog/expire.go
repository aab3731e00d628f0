package catalog

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/event"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// hasEnd reports whether an export has finished, and one of its bundles has a date.
func hasEnd(export *v1alpha1.TenantExport) bool {
	return export.Status.Phase.Final() &&
		slices.ContainsFunc(export.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Sealed() && !e.End().IsZero() })
}

// isUnrequested reports whether an export holds a scheduled backup or a safety copy that can become obsolete.
func isUnrequested(export *v1alpha1.TenantExport) bool {
	return slices.ContainsFunc(export.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Obsolescence != nil })
}

// expire updates the dates of a tenant's backups, and deletes everything whose time has come. It returns the delay until the next check.
func (s *syncer) expire(ctx context.Context, c *Catalog, files *listing) (time.Duration, error) {
	t, err := s.readTenant(ctx, c)
	if err != nil {
		return 0, err
	}
	if err := s.updateDates(ctx, c, t, files); err != nil {
		return 0, err // Delete nothing, because a date may have been postponed.
	}
	again := syncInterval
	if next := t.Next(); !next.IsZero() {
		again = min(again, next.Sub(t.Now))
	}
	err = errors.Join(c.Delete(ctx, t.State, retention.Expiry, t.entriesOf(hasEnd)), c.deleteAbandoned(ctx, t.State, files))
	period := c.keepObsolete().Duration()
	if period == 0 {
		return again, err
	}
	nextFinished, deleting := s.deleteFinished(ctx, c, t, period)
	nextSweep, sweeping := s.sweepComposeSecrets(ctx, c, t, period)
	return min(again, nextFinished, nextSweep), errors.Join(err, deleting, sweeping)
}

// entriesOf returns all backups of the exports that match.
func (t *tenantState) entriesOf(matches func(*v1alpha1.TenantExport) bool) []retention.Backup {
	return slices.DeleteFunc(slices.Clone(t.Backups), func(b retention.Backup) bool { return !matches(b.Export) })
}

// updateDates updates the periods, holds and notices of a tenant's backups, both in t and in the API server.
func (s *syncer) updateDates(ctx context.Context, c *Catalog, t *tenantState, files *listing) error {
	before := make([]*v1alpha1.TenantExportStatus, len(t.exports))
	for i := range t.exports {
		before[i] = t.exports[i].Status.DeepCopy()
	}
	files.addTo(t.State)
	for _, b := range t.Backups {
		t.TrackMissing(b)
		retention.CorrectNotice(b.EnvironmentExport, t.Now)
		if err := s.updatePeriod(ctx, c, t, b.EnvironmentExport); err != nil {
			return err
		}
	}
	t.HoldMoves()
	t.RecordLosses(c.Settings.KeepDeleted.Duration())
	overdue := t.GiveOverdueNotices()
	for i := range t.exports {
		if equality.Semantic.DeepEqual(before[i], &t.exports[i].Status) {
			continue
		}
		for j, was := range before[i].Environments {
			e := &t.exports[i].Status.Environments[j]
			unsaved := was.MissingSince != nil || !equality.Semantic.DeepEqual(was.Hold, e.Hold) // A missing bundle gets no files.
			if e.Hold.Until != nil && t.Stored[e.Bundle] && unsaved {
				s.saveHold(ctx, c, e)
			}
		}
		// Write a copy, because the response would replace the entries to which t.Backups points.
		if err := s.Client.Status().Update(ctx, t.exports[i].DeepCopy()); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot update the status of TenantExport %s", t.exports[i].Name)
		}
	}
	s.announce(ctx, c, overdue)
	return nil
}

func (s *syncer) announce(ctx context.Context, c *Catalog, overdue []retention.Backup) {
	if len(overdue) == 0 {
		return
	}
	tenant := framework.TenantClaim(runtimev1.ClaimReference{Namespace: names.SystemNamespace, Name: c.Tenant.Tenant})
	s.o.Claims.Event(ctx, tenant, event.Warning(event.Reason(steading.ReasonBackupsOverdue), fmt.Errorf(
		"backups that are past their date now expire at %s (%d in total); to list them, run kubectl steading backups -n %s",
		overdue[0].End().UTC().Format(time.RFC3339), len(overdue), overdue[0].Export.Namespace)))
}
