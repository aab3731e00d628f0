// Package phasemetric serves the metric steading_environments, which counts Environment claims by the phase in their status.
package phasemetric

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// listTimeout limits how long counting may delay a scrape.
const listTimeout = 5 * time.Second

var environments = prometheus.NewDesc("steading_environments",
	"Environments by phase (Registered, Pending, Provisioning, Running, Failed, Expired, Deleting, DeletionBlocked). Only the leader reports this metric.",
	[]string{"phase"}, nil)

// A Collector counts the Environments by phase at each scrape.
type Collector struct {
	// Claims reads the Environments, and should be a cache. A manager's cache starts to watch Environments only at the first scrape, so
	// their XRD may be installed after the provider starts.
	Claims client.Reader
	// Elected is closed once this replica is the leader. Other replicas report nothing, so that sums across replicas are correct.
	Elected <-chan struct{}
}

// Setup registers the metric.
func Setup(mgr manager.Manager) error {
	return errors.Wrap(metrics.Registry.Register(Collector{Claims: mgr.GetCache(), Elected: mgr.Elected()}), "cannot register the metric that counts environments")
}

// Describe implements prometheus.Collector.
func (Collector) Describe(to chan<- *prometheus.Desc) { to <- environments }

// Collect implements prometheus.Collector. It reports nothing if it cannot list the claims.
func (c Collector) Collect(to chan<- prometheus.Metric) {
	select {
	case <-c.Elected:
	default:
		return
	}
	ctx, cancel := context.WithTimeout(context.Background(), listTimeout)
	defer cancel()
	claims := &steading.EnvironmentList{}
	if err := c.Claims.List(ctx, claims, client.UnsafeDisableDeepCopy); err != nil {
		return
	}
	counts := map[steading.EnvironmentPhase]float64{ // Start with zeros, so that no series disappears.
		steading.EnvironmentRegistered: 0, steading.EnvironmentPending: 0, steading.EnvironmentProvisioning: 0, steading.EnvironmentRunning: 0,
		steading.EnvironmentFailed: 0, steading.EnvironmentExpired: 0, steading.EnvironmentDeleting: 0, steading.EnvironmentDeletionBlocked: 0,
	}
	for i := range claims.Items {
		counts[claimstatus.Phase(&claims.Items[i], claims.Items[i].Status.Phase)]++
	}
	for phase, n := range counts {
		to <- prometheus.MustNewConstMetric(environments, prometheus.GaugeValue, n, string(phase))
	}
}
