// Package inventorymetrics exports metrics that count tenants, components, lost volumes, updates and environments behind the gate. It
// computes them from the cache at each scrape.
package inventorymetrics

import (
	"cmp"
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

// countWithin bounds how long counting may delay a scrape.
const countWithin = 5 * time.Second

var (
	tenants    = prometheus.NewDesc("steading_tenants", "Number of tenants. Only the leader reports this metric.", nil, nil)
	components = prometheus.NewDesc("steading_components",
		"Admitted components by state (Deploying, RollingOut, Deployed, Failed, RolledBack, Deleting).", []string{"tenant", "state"}, nil)
	updates = prometheus.NewDesc("steading_updates",
		"Images and charts that are updated automatically, by state (Current, Available, Updating, Failed, Unknown).", []string{"tenant", "state"}, nil)
	lost = prometheus.NewDesc("steading_lost_volumes",
		"Deleted volumes that have not been restored and whose loss has not been accepted, by state (Deleting, Gone, Replaced).", []string{"tenant", "state"}, nil)
	gated = prometheus.NewDesc("steading_gated_environments",
		"Environments that need the auth proxy (gate), on any cluster, by the reason of GateReady (Gated, Exposing, GateMissing, GateDown, SideDoor).", []string{"tenant", "reason"}, nil)
)

// Setup registers the metrics on the leader only, so that sums across replicas are correct.
func Setup(mgr manager.Manager) error {
	return errors.Wrap(mgr.Add(manager.RunnableFunc(func(context.Context) error {
		return errors.Wrap(metrics.Registry.Register(collector{mgr.GetClient()}), "cannot register the inventory's metrics")
	})), "cannot add the inventory's metrics collector to the manager")
}

type collector struct{ cache client.Reader }

// Describe implements prometheus.Collector.
func (collector) Describe(to chan<- *prometheus.Desc) {
	to <- tenants
	to <- components
	to <- updates
	to <- lost
	to <- gated
}

// A series is a metric with the values of its labels.
type series struct {
	metric        *prometheus.Desc
	tenant, state string
}

// Collect implements prometheus.Collector. It reports nothing if counting fails.
func (c collector) Collect(to chan<- prometheus.Metric) {
	ctx, cancel := context.WithTimeout(context.Background(), countWithin)
	defer cancel()
	homes, releases, updaters, edges := &v1alpha1.HomeList{}, &v1alpha1.ReleaseList{}, &v1alpha1.UpdaterList{}, &v1alpha1.EdgeList{}
	for _, l := range []client.ObjectList{homes, releases, updaters, edges} {
		if c.cache.List(ctx, l, client.InNamespace(names.SystemNamespace), client.UnsafeDisableDeepCopy) != nil {
			return
		}
	}
	counts := map[series]float64{}
	for i := range releases.Items {
		r := &releases.Items[i]
		for _, v := range r.Status.AtProvider.Volumes.With(v1alpha1.VolumeDeleting, v1alpha1.VolumeGone, v1alpha1.VolumeReplaced) {
			counts[series{lost, r.Spec.ForProvider.Identity.Tenant, string(v.Fate)}]++
		}
		if r.Spec.ForProvider.Component != nil {
			counts[series{components, r.Spec.ForProvider.Identity.Tenant, string(cmp.Or(r.Status.AtProvider.State, v1alpha1.ReleaseDeploying))}]++
		}
	}
	for i := range updaters.Items {
		u := &updaters.Items[i]
		for _, part := range u.Status.AtProvider.Parts {
			counts[series{updates, u.Spec.ForProvider.Identity.Tenant, string(part.State)}]++
		}
	}
	for i := range edges.Items {
		if e := &edges.Items[i]; e.Spec.ForProvider.Gate != nil && e.Status.AtProvider.Gate != nil {
			counts[series{gated, e.Spec.ForProvider.Identity.Tenant, e.Status.AtProvider.Gate.Reason}]++
		}
	}
	to <- prometheus.MustNewConstMetric(tenants, prometheus.GaugeValue, float64(len(homes.Items)))
	for s, n := range counts {
		to <- prometheus.MustNewConstMetric(s.metric, prometheus.GaugeValue, n, s.tenant, s.state)
	}
}
