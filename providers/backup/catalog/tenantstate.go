package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
)

// A tenantState holds the objects that determine which of a tenant's backups are obsolete, during one reconcile.
type tenantState struct {
	*retention.State
	// claimUID is the UID of the Tenant itself, and not of its composite.
	claimUID types.UID
	exports  []v1alpha1.TenantExport

	// The following fields are set only if obsolete backups have an end.
	restores []v1alpha1.TenantRestore
	origins  []v1alpha1.Origin
	heirs    []heir
	// successors maps the composite of a deleted environment to the backups of the environments that were recreated from it, newest first.
	successors map[types.UID][]retention.Backup

	// deletions caches the results of deletionOf.
	deletions map[types.UID]time.Time
}

func (s *syncer) readTenant(ctx context.Context, c *Catalog) (*tenantState, error) {
	tenant := c.Tenant.Tenant
	exports, restores, origins := &v1alpha1.TenantExportList{}, &v1alpha1.TenantRestoreList{}, &v1alpha1.OriginList{}
	own := client.InNamespace(names.TenantNamespace(tenant))
	err := s.Client.List(ctx, exports, own)
	if c.keepObsolete() != "" {
		err = cmp.Or(err,
			s.rights.Uncached.List(ctx, restores, own), // The cache omits managedFields, which manifests.IsApplied needs.
			s.Client.List(ctx, origins, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant}))
	}
	if err != nil {
		return nil, errors.Wrap(err, "cannot read the tenant's objects")
	}
	state, err := RetentionState(ctx, s.Client, retention.Tenant{Name: tenant, UID: c.Tenant.UID}, exports.Items, s.o.Clock.Now())
	if err != nil {
		return nil, err
	}
	t := &tenantState{
		State: state, claimUID: c.claimUID, deletions: map[types.UID]time.Time{}, exports: exports.Items, restores: restores.Items, origins: origins.Items,
	}
	if c.keepObsolete() != "" {
		t.heirs = t.findHeirs()
		t.successors = t.findSuccessors()
	}
	return t, nil
}

// Exists reports whether an environment is neither deleted nor expired.
func Exists(claim *steading.Environment) bool {
	return !meta.WasDeleted(claim) && claim.Status.Phase != steading.EnvironmentExpired
}

// existing returns the named environment, or nil if it is absent, deleted or expired.
func (t *tenantState) existing(name string) *steading.Environment {
	if i := slices.IndexFunc(t.Claims(), func(c steading.Environment) bool { return c.Name == name && Exists(&c) }); i >= 0 {
		return &t.Claims()[i]
	}
	return nil
}

// isDeployed reports whether the environment with the given composite has a Release that is not deleted.
func (t *tenantState) isDeployed(composite types.UID) bool {
	return slices.ContainsFunc(t.Releases(), func(r runtimev1.Release) bool {
		return r.Spec.ForProvider.Identity.UID == composite && !meta.WasDeleted(&r)
	})
}

// isPartiallyRestored reports whether an interrupted restore of the named environment has not been resolved yet.
func (t *tenantState) isPartiallyRestored(environment string) bool {
	return slices.ContainsFunc(t.Releases(), func(r runtimev1.Release) bool {
		return r.Spec.ForProvider.Identity.Environment == environment && r.Status.AtProvider.UnfinishedRestore != nil
	})
}

// needsSafetyCopy reports whether the restore that took a safety copy is still running, or has not been resolved.
func (t *tenantState) needsSafetyCopy(e *v1alpha1.EnvironmentExport) bool {
	return t.isPartiallyRestored(e.Name) ||
		slices.ContainsFunc(t.restores, func(r v1alpha1.TenantRestore) bool { return r.Name == e.SafetyOf && !r.Status.Phase.Final() }) ||
		slices.ContainsFunc(t.origins, func(o v1alpha1.Origin) bool {
			return o.Name == e.SafetyOf && o.Status.AtProvider.Phase != v1alpha1.Complete
		})
}

// backups iterates over the entries of the exports that have a bundle.
func (t *tenantState) backups(yield func(*v1alpha1.EnvironmentExport) bool) {
	for i := range t.exports {
		for j := range t.exports[i].Status.Environments {
			if e := &t.exports[i].Status.Environments[j]; e.Sealed() && !yield(e) {
				return
			}
		}
	}
}
