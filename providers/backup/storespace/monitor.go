// Package storespace measures the space of the built-in object store. It exports the result as metrics, and provides the warning for the
// tenants that back up to a nearly full store.
package storespace

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"sync"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bucket"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/internal/framework"
)

const (
	// interval is the time between two measurements. No event reports that an operator has deleted bundles, or that other pods have filled
	// a shared disk.
	interval = time.Minute
	timeout  = 20 * time.Second
)

// warning contains no measured figure, so that a Tenant's status changes only when the threshold is crossed. It names no bundle, because
// the bundles to delete may belong to other tenants.
var warning = fmt.Sprintf("the built-in object store is at least %d%% full, and refuses backups that do not fit. "+
	"To get the command that frees up space, ask an operator to run kubectl steading doctor", bucket.NearlyFullPercent)

// A Monitor holds the result of the last successful measurement.
type Monitor struct {
	// Changes enqueues a request with each tenant's name when the warning appears or disappears.
	Changes framework.Trigger

	catalogs *catalog.Catalogs
	log      logging.Logger

	// first guards the measurement that [Monitor.Warning] waits for.
	first sync.Once
	// measuring is held during a measurement, so that an older result never replaces a newer one.
	measuring  sync.Mutex
	nearlyFull atomic.Bool
}

// NewMonitor returns a Monitor that has not measured yet.
func NewMonitor(o framework.Options, catalogs *catalog.Catalogs) *Monitor {
	return &Monitor{catalogs: catalogs, log: o.Log}
}

// Setup adds the controller that repeats the measurement.
func (m *Monitor) Setup(mgr manager.Manager, o framework.Options) error {
	toConfig := func(context.Context, client.Object) []reconcile.Request {
		return []reconcile.Request{{NamespacedName: client.ObjectKey{Name: names.DefaultProviderConfig}}}
	}
	return framework.Controller[*v1alpha1.ClusterProviderConfig]{Name: "store-space", Reconciler: m, Watches: []source.Source{
		framework.Watch(mgr, &v1alpha1.TenantExport{}, toConfig, framework.Changed(func(before, now *v1alpha1.TenantExport) bool {
			return now.Status.Phase.Final() && !before.Status.Phase.Final()
		})),
	}}.Setup(mgr, o)
}

// Warning returns the message for a tenant whose new backups go to a nearly full store, and "" for any other tenant. A nil Monitor never
// warns.
func (m *Monitor) Warning(ctx context.Context, tenant string) string {
	if m == nil {
		return ""
	}
	config, err := m.config(ctx)
	if err != nil || !usesStore(config, tenant) {
		return ""
	}
	// Without this measurement, the warning would briefly disappear after a restart of the provider.
	m.first.Do(func() { m.measure(ctx, config) })
	if !m.nearlyFull.Load() {
		return ""
	}
	return warning
}

// Reconcile measures the store, and passes the result on to the tenants.
func (m *Monitor) Reconcile(ctx context.Context, req reconcile.Request) (reconcile.Result, error) {
	if req.Name != names.DefaultProviderConfig {
		return reconcile.Result{}, nil
	}
	config, err := m.config(ctx)
	if err != nil || config.ObjectStore == nil {
		exported.space.Store(nil)
		return reconcile.Result{}, client.IgnoreNotFound(cmp.Or(err, m.publish(ctx, false)))
	}
	space := m.measure(ctx, config)
	if space != nil {
		if err := m.publish(ctx, space.NearlyFull()); err != nil {
			return errors.SilentlyRequeueOnConflict(reconcile.Result{}, err)
		}
	}
	return reconcile.Result{RequeueAfter: interval}, nil
}

// publish writes status.storeNearlyFull, from which the tenants are notified.
func (m *Monitor) publish(ctx context.Context, nearlyFull bool) error {
	config := &v1alpha1.ClusterProviderConfig{}
	err := m.catalogs.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config)
	if err != nil || config.Status.StoreNearlyFull == nearlyFull {
		return err
	}
	config.Status.StoreNearlyFull = nearlyFull
	return m.catalogs.Client.Status().Update(ctx, config)
}

func (m *Monitor) config(ctx context.Context) (*v1alpha1.ProviderConfigSpec, error) {
	config := &v1alpha1.ClusterProviderConfig{}
	err := m.catalogs.Client.Get(ctx, client.ObjectKey{Name: names.DefaultProviderConfig}, config)
	return &config.Spec, err
}

func usesStore(config *v1alpha1.ProviderConfigSpec, tenant string) bool {
	return config.ObjectStore != nil && equality.Semantic.DeepEqual(config.DestinationsOf(tenant)[0], *config.ObjectStore)
}

// measure reads and records the store's space. After a failure it returns nil, and the warning stays as it is. The tenants' schedules
// report an unreachable store.
func (m *Monitor) measure(ctx context.Context, config *v1alpha1.ProviderConfigSpec) *bucket.Space {
	m.measuring.Lock()
	defer m.measuring.Unlock()
	space, err := m.read(ctx, *config.ObjectStore)
	exported.space.Store(space)
	if err != nil {
		if !errors.Is(err, fs.ErrNotExist) {
			m.log.Info("Cannot measure the space of the object store", "error", err)
		}
		return nil
	}
	if space.NearlyFull() != m.nearlyFull.Load() {
		m.nearlyFull.Store(space.NearlyFull())
		for _, t := range m.tenants(ctx) {
			m.Changes.Enqueue(names.Home(t.Name))
		}
	}
	return space
}

func (m *Monitor) read(ctx context.Context, store v1alpha1.Destination) (*bucket.Space, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	b, err := m.catalogs.PlatformBucket(ctx, store)
	if err != nil {
		return nil, err
	}
	return b.Space(ctx)
}

func (m *Monitor) tenants(ctx context.Context) []steading.Tenant {
	all := &steading.TenantList{}
	_ = m.catalogs.Client.List(ctx, all, client.InNamespace(names.SystemNamespace)) // The cache fails only when the manager stops.
	return all.Items
}
