package catalog

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/seedbackup"
)

// ChooseSeed applies [seedbackup.Choose] to a source from which the environment target gets its data. It chooses nothing if the source
// names a backup, or unless the source is another existing environment of the tenant.
func (c *Catalog) ChooseSeed(ctx context.Context, from steading.BackupSource, target string) (seedbackup.Choice, error) {
	if !c.namesSeed(from, target) {
		return seedbackup.Choice{}, nil
	}
	namespace := names.TenantNamespace(c.Tenant.Tenant)
	seed, exports := &steading.Environment{}, &v1alpha1.TenantExportList{}
	if err := c.client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: from.Environment}, seed); err != nil {
		return seedbackup.Choice{}, errors.Wrapf(client.IgnoreNotFound(err), "cannot read Environment %s", from.Environment)
	}
	if err := c.client.List(ctx, exports, client.InNamespace(namespace)); err != nil {
		return seedbackup.Choice{}, errors.Wrap(err, "cannot list TenantExports")
	}
	return seedbackup.Choose(seed, exports.Items), nil
}

// UnfinishedSeedBackups returns the TenantExports that the environment target must wait for before it gets a seed's data. See
// [seedbackup.Unfinished].
func (c *Catalog) UnfinishedSeedBackups(ctx context.Context, from steading.BackupSource, target string) ([]v1alpha1.TenantExport, error) {
	if !c.namesSeed(from, target) {
		return nil, nil
	}
	exports := &v1alpha1.TenantExportList{}
	if err := c.client.List(ctx, exports, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant))); err != nil {
		return nil, errors.Wrap(err, "cannot list TenantExports")
	}
	return slices.DeleteFunc(exports.Items, func(x v1alpha1.TenantExport) bool { return !seedbackup.Unfinished(&x, from.Environment) }), nil
}

// namesSeed reports whether a source names another environment of the tenant, and none of its backups.
func (c *Catalog) namesSeed(from steading.BackupSource, target string) bool {
	return from.Export == "" && from.Environment != "" && from.Environment != target && (from.Tenant == "" || from.Tenant == c.Tenant.Tenant)
}
