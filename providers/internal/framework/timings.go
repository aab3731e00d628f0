package framework

import (
	"sync"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/resource"
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// These histograms are the ones that every Crossplane provider serves. They are defined again here, because only crossplane-runtime's own
// reconciler can feed crossplane-runtime's metric recorder.
var (
	short, long = prometheus.ExponentialBuckets(10e-9, 10, 10), []float64{1, 5, 10, 15, 30, 60, 120, 300, 600, 1800, 3600}

	untilSeen    = histogram("first_time_to_reconcile", "Time from the creation of a managed resource to its first reconcile.", short)
	untilReady   = histogram("first_time_to_readiness", "Time from the creation of a managed resource until it is first ready.", long)
	untilDeleted = histogram("deletion", "Time that the deletion of a managed resource took.", long)
	untilDrift   = histogram("drift", "Time since the last successful reconcile of a managed resource that has drifted.", short)
)

func histogram(name, help string, buckets []float64) *prometheus.HistogramVec {
	return promauto.With(metrics.Registry).NewHistogramVec(
		prometheus.HistogramOpts{Name: "crossplane_managed_resource_" + name + "_seconds", Help: help, Buckets: buckets}, []string{"gvk"})
}

// timings feeds the histograms for one kind.
type timings struct {
	kind                 string
	neverReady, lastSync sync.Map // by object key
}

func (t *timings) seen(mg resource.Managed) {
	if _, again := t.neverReady.LoadOrStore(client.ObjectKeyFromObject(mg), true); !again {
		t.since(untilSeen, mg.GetCreationTimestamp().Time)
	}
}

func (t *timings) synced(mg resource.Managed) {
	key := client.ObjectKeyFromObject(mg)
	t.lastSync.Store(key, time.Now())
	if IsReady(mg) && t.neverReady.CompareAndDelete(key, true) {
		t.since(untilReady, mg.GetCreationTimestamp().Time)
	}
}

func (t *timings) drifted(mg resource.Managed) {
	last, _ := t.lastSync.Load(client.ObjectKeyFromObject(mg))
	if at, ok := last.(time.Time); ok {
		t.since(untilDrift, at)
	}
}

func (t *timings) deleted(mg resource.Managed) { t.since(untilDeleted, mg.GetDeletionTimestamp().Time) }

func (t *timings) forget(key client.ObjectKey) {
	t.neverReady.Delete(key)
	t.lastSync.Delete(key)
}

func (t *timings) since(h *prometheus.HistogramVec, at time.Time) {
	h.WithLabelValues(t.kind).Observe(time.Since(at).Seconds())
}
