package export

import (
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

var (
	exportsTotal = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_backup_exports_total", Help: "Finished exports, counted per environment, by outcome (complete, failed, skipped).",
	}, []string{"tenant", "outcome"})
	pauseSeconds = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name: "steading_backup_pause_seconds", Help: "How long exports have paused running environments, excluding the restart of their workloads.",
		Buckets: []float64{1, 5, 15, 60, 120, 300, 600},
	}, []string{"tenant"})
)

func init() { metrics.Registry.MustRegister(exportsTotal, pauseSeconds) }

func outcomeOf(p v1alpha1.Phase) string { return strings.ToLower(string(p)) }

// measure updates the metrics for an environment whose export has finished. It creates the tenant's series while the export is still
// running, because Prometheus does not count the first value of a series as an increase.
func measure(namespace string, e v1alpha1.EnvironmentExport, ran bool) {
	tenant, _ := names.TenantOf(namespace)
	pauses := pauseSeconds.WithLabelValues(tenant)
	for _, phase := range []v1alpha1.Phase{v1alpha1.Complete, v1alpha1.Failed, v1alpha1.Skipped} {
		if count := exportsTotal.WithLabelValues(tenant, outcomeOf(phase)); phase == e.Phase {
			count.Inc()
		}
	}
	if e.Phase.Final() && ran && (e.DataAt != nil || e.PausedSeconds > 0) {
		pauses.Observe(max(float64(e.PausedSeconds), float64(e.FrozenMilliseconds)/1000))
	}
}
