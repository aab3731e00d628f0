package edge

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// These are the metrics of Edges. Their labels have a bounded set of values, because reasons are constants of the API.
var (
	verdicts = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_edge_verdicts_total",
		Help: "Changes of Edges' conditions (exposed, certificate), by new reason.",
	}, []string{"verdict", "reason"})
	sinceCreation = prometheus.NewHistogramVec(prometheus.HistogramOpts{
		Name:    "steading_edge_seconds",
		Help:    "Time until a new Edge had its routes (exposed) or its certificate.",
		Buckets: prometheus.ExponentialBuckets(0.25, 2, 15),
	}, []string{"verdict"})
	cleanups = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_edge_cleanups_total",
		Help: "Deleted Edges (clean, or remainder if objects remained) and finished EdgeRemainders (cleaned, or superseded by a new Edge).",
	}, []string{"outcome"})
	remainders = prometheus.NewGauge(prometheus.GaugeOpts{
		Name: "steading_edge_remainders",
		Help: "EdgeRemainders that await cleanup.",
	})
)

func init() { metrics.Registry.MustRegister(verdicts, sinceCreation, cleanups, remainders) }
