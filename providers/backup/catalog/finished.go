package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/clockskew"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/manifests"
)

// deleteFinished deletes the TenantRestores and the failed TenantExports that finished a period ago. None of them has a bundle. It returns
// the delay until the next check.
func (s *syncer) deleteFinished(ctx context.Context, c *Catalog, t *tenantState, period time.Duration) (again time.Duration, err error) {
	again = syncInterval
	isDue := func(obj client.Object, finished time.Time) bool {
		left := finished.Add(period).Sub(t.Now)
		if left > 0 {
			again = min(again, left)
		}
		// An applied object would be created again, and a TenantRestore would then replace the environment's data a second time.
		return left <= 0 && !manifests.IsApplied(obj)
	}
	for _, r := range t.restores {
		unresolved := t.isPartiallyRestored(r.Spec.Environment) ||
			slices.ContainsFunc(r.Status.Environments, func(e v1alpha1.EnvironmentRestore) bool { return t.isPartiallyRestored(e.Name) })
		if r.Status.Phase.Final() && !unresolved && isDue(&r, cmp.Or(r.Status.CompletedAt, &r.CreationTimestamp).Time) {
			err = errors.Join(err, ensure.Delete(ctx, s.Client, &r))
		}
	}
	failed := t.entriesOf(func(x *v1alpha1.TenantExport) bool {
		hasBundle := slices.ContainsFunc(x.Status.Environments, func(e v1alpha1.EnvironmentExport) bool { return e.Sealed() })
		return x.Status.Phase == v1alpha1.Failed && !hasBundle && !t.isLastScheduled(x) && isDue(x, finishedAt(x))
	})
	return again, errors.Join(err, c.Delete(ctx, t.State, retention.Failure, failed))
}

// finishedAt returns when the last environment of an export finished.
func finishedAt(export *v1alpha1.TenantExport) time.Time {
	last := export.CreationTimestamp.Time
	for _, e := range export.Status.Environments {
		if e.CompletedAt != nil && e.CompletedAt.After(last) {
			last = e.CompletedAt.Time
		}
	}
	return last
}

// isLastScheduled reports whether an export is the newest scheduled export of an existing environment. The schedule derives the next
// backup and the condition BackedUp from that export.
func (t *tenantState) isLastScheduled(export *v1alpha1.TenantExport) bool {
	if export.Spec.Trigger != v1alpha1.TriggerSchedule || len(export.Spec.Environments) != 1 || t.existing(export.Spec.Environments[0]) == nil {
		return false
	}
	return !slices.ContainsFunc(t.exports, func(other v1alpha1.TenantExport) bool {
		return other.Spec.Trigger == v1alpha1.TriggerSchedule && slices.Equal(other.Spec.Environments, export.Spec.Environments) &&
			export.CreationTimestamp.Before(&other.CreationTimestamp) && !clockskew.InFuture(other.CreationTimestamp.Time, t.Now)
	})
}
