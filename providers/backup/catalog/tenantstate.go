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
)

// A tenantState holds the objects that determine which of a tenant's backups are obsolete, during one reconcile.
type tenantState struct {
	now time.Time
	// claimUID is the UID of the Tenant itself, and not of its composite.
	claimUID types.UID
	exports  []v1alpha1.TenantExport

	// The following lists are read only if the Tenant has spec.backup.keepObsolete.
	claims   []steading.Environment
	restores []v1alpha1.TenantRestore
	origins  []v1alpha1.Origin
	releases []runtimev1.Release

	// deletions caches the results of deletionOf.
	deletions map[types.UID]time.Time
}

func (s *syncer) readTenant(ctx context.Context, c *Catalog) (*tenantState, error) {
	tenant := c.Tenant.Tenant
	exports, claims, restores := &v1alpha1.TenantExportList{}, &steading.EnvironmentList{}, &v1alpha1.TenantRestoreList{}
	origins, releases := &v1alpha1.OriginList{}, &runtimev1.ReleaseList{}
	own, system := client.InNamespace(names.TenantNamespace(tenant)), client.InNamespace(names.SystemNamespace)
	err := s.Client.List(ctx, exports, own)
	if c.Settings.KeepObsolete != "" {
		err = cmp.Or(err, s.Client.List(ctx, claims, own),
			s.rights.Uncached.List(ctx, restores, own), // The cache omits managedFields, which isDeclared needs.
			s.Client.List(ctx, origins, system, client.MatchingLabels{names.LabelTenant: tenant}),
			s.Client.List(ctx, releases, system, client.MatchingLabels{names.LabelTenant: tenant}))
	}
	return &tenantState{
		now: s.o.Clock.Now(), claimUID: c.claimUID, deletions: map[types.UID]time.Time{},
		exports: exports.Items, claims: claims.Items, restores: restores.Items, origins: origins.Items, releases: releases.Items,
	}, errors.Wrap(err, "cannot read the tenant's objects")
}

// Exists reports whether an environment is neither deleted nor expired.
func Exists(claim *steading.Environment) bool {
	return !meta.WasDeleted(claim) && claim.Status.Phase != steading.EnvironmentExpired
}

// existing returns the named environment, or nil if it is absent, deleted or expired.
func (t *tenantState) existing(name string) *steading.Environment {
	if i := slices.IndexFunc(t.claims, func(c steading.Environment) bool { return c.Name == name && Exists(&c) }); i >= 0 {
		return &t.claims[i]
	}
	return nil
}

// isDeployed reports whether the environment with the given composite has a Release that is not deleted.
func (t *tenantState) isDeployed(composite types.UID) bool {
	return slices.ContainsFunc(t.releases, func(r runtimev1.Release) bool {
		return r.Spec.ForProvider.Identity.UID == composite && !meta.WasDeleted(&r)
	})
}

// isPartiallyRestored reports whether an interrupted restore of the named environment has not been resolved yet.
func (t *tenantState) isPartiallyRestored(environment string) bool {
	return slices.ContainsFunc(t.releases, func(r runtimev1.Release) bool {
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

// isAwaited reports whether a restore from the named environment's backups has been requested, but has not chosen its bundle yet.
func (t *tenantState) isAwaited(environment string) bool {
	awaits := func(p v1alpha1.Progress, from steading.BackupSource, target string) bool {
		return p.Bundle == "" && !p.Phase.Final() && cmp.Or(from.Environment, target) == environment
	}
	return slices.ContainsFunc(t.restores, func(r v1alpha1.TenantRestore) bool { return awaits(r.Status.Progress, r.Spec.From, r.Spec.Environment) }) ||
		slices.ContainsFunc(t.origins, func(o v1alpha1.Origin) bool {
			return awaits(o.Status.AtProvider, o.Spec.ForProvider.From, o.Spec.ForProvider.Claim.Name)
		})
}

// An heir is an existing environment whose data was restored from a backup.
type heir struct {
	name       string
	composite  types.UID
	restoredAt time.Time
	// predecessors holds the composites to which the scheduled backups of the backup's environment belong.
	predecessors []types.UID
}

// heirs returns one heir for each clone and each restore in place.
func (t *tenantState) heirs() (all []heir) {
	add := func(id runtimev1.Identity, request client.Object, bundleID string) {
		if bundleID != "" && t.existing(id.Environment) != nil {
			all = append(all, heir{id.Environment, id.UID, request.GetCreationTimestamp().Time, t.compositesOf(bundleID)})
		}
	}
	for _, o := range t.origins {
		add(o.Spec.ForProvider.Identity, &o, o.Status.AtProvider.Bundle)
	}
	for _, release := range t.releases {
		id := release.Spec.ForProvider.Identity
		claim := t.existing(id.Environment)
		if claim == nil || release.Name != names.Environment(id.Tenant, id.Environment) {
			continue
		}
		for _, r := range t.restores {
			if r.Spec.EnvironmentUID == claim.UID && r.Spec.Path == "" {
				add(id, &r, r.Status.Bundle)
			}
			for _, e := range r.Status.Environments {
				if e.UID == claim.UID {
					add(id, &r, e.Bundle)
				}
			}
		}
	}
	return all
}

// compositesOf returns the composites to which the scheduled backups of a bundle's environment belong. The bundle itself may be of any
// kind, such as a last backup.
func (t *tenantState) compositesOf(bundleID string) (all []types.UID) {
	var claim types.UID
	for e := range t.backups {
		if e.Bundle == bundleID {
			claim = e.UID
		}
	}
	for e := range t.backups {
		if claim != "" && e.UID == claim && e.Obsolescence != nil {
			all = append(all, e.Obsolescence.CompositeUID)
		}
	}
	return all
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
