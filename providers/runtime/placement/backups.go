package placement

import (
	"context"
	"sync/atomic"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/source"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/backupdefaults"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// backupConfigs watches provider-backup's ClusterProviderConfigs once that provider is installed.
type backupConfigs struct {
	// cached is true once the kind can be read from the cache.
	cached atomic.Bool
}

func (b *backupConfigs) watch(mgr manager.Manager, log logging.Logger) source.Source {
	everyTenant := framework.Matching(mgr.GetClient(), func(*v1alpha1.Home, client.Object) bool { return true })
	return optionalWatch{
		definition: "clusterproviderconfigs." + backupv1.Group,
		lists:      []client.ObjectList{&backupv1.ClusterProviderConfigList{}},
		start: func(ctx context.Context, q queue) error {
			b.cached.Store(true)
			// The start of a deletion also increments the generation.
			return framework.Watch(mgr, &backupv1.ClusterProviderConfig{}, everyTenant, predicate.GenerationChangedPredicate{}).Start(ctx, q)
		},
	}.source(mgr, log)
}

// readBackupStorage finds the bucket that receives the tenant's backups. Until the watch has started, it reads from the API server,
// because assuming that there is no storage would let an environment be deleted without its last backup.
func (p *reconciliation) readBackupStorage(ctx context.Context) error {
	from, config := p.reader, &backupv1.ClusterProviderConfig{}
	if p.backupConfigs.cached.Load() {
		from = p.client
	}
	switch err := from.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config); {
	case kerrors.IsNotFound(err), apimeta.IsNoMatchError(err):
	case err != nil:
		return errors.Wrap(err, "cannot determine whether the platform has backup storage")
	case !meta.WasDeleted(config): // The default backups would otherwise keep the config in use, and block its deletion.
		p.backupStorage = &config.Spec.DestinationsOf(p.tenant)[0]
	}
	return nil
}

// markBackups records whether an environment gets a last backup, and why the defaults skip it. The Placement's grant must be current.
func (p *reconciliation) markBackups(pl *v1alpha1.Placement) {
	if pl.Spec.ForProvider.Request.Builder {
		return
	}
	settings, tenant := p.home.Spec.ForProvider.Settings.Backup, pl.Status.AtProvider.Tenant
	tenant.DefaultBackupsSkipped = p.skipReason(pl)
	if p.backupStorage != nil && tenant.DefaultBackupsSkipped == "" || backupdefaults.Explicit(settings).KeepDeleted != "" {
		tenant.KeepDeleted = backupdefaults.KeepDeleted(settings)
	}
}

// skipReason returns why the default backups skip an environment. It returns "" if they apply, or if the platform has none.
func (p *reconciliation) skipReason(pl *v1alpha1.Placement) steading.BackupSkipReason {
	if p.backupStorage == nil {
		return ""
	}
	if reason := backupdefaults.SkipsClaim(p.claimOf(pl)); reason != "" {
		return reason
	}
	g := pl.Status.AtProvider.Grant
	if g != nil && g.Context != "" && g.Context != steading.PlatformContext && !g.OnMachine() && backupdefaults.IsClusterLocal(*p.backupStorage) {
		return steading.SkippedStoreUnreachable
	}
	return ""
}
