package placement

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// These are the metrics of admission. Their labels have a bounded set of values, because outcomes and reasons are constants of the API.
var (
	decisions = prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "steading_admission_decisions_total",
		Help: "Changed admission decisions, by outcome (granted, refused, planned, deleted) and reason for refusal.",
	}, []string{"outcome", "reason"})
	seconds = prometheus.NewHistogram(prometheus.HistogramOpts{
		Name:    "steading_admission_seconds",
		Help:    "Time to read a tenant's state, evaluate admission and write the decisions.",
		Buckets: prometheus.ExponentialBuckets(0.002, 2, 13),
	})
	conflicts = prometheus.NewCounter(prometheus.CounterOpts{
		Name: "steading_ledger_conflicts_total",
		Help: "Ledger writes that were retried after a conflict.",
	})
)

func init() { metrics.Registry.MustRegister(decisions, seconds, conflicts) }
