package clusterclient

import (
	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

var requests = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "steading_target_requests_total",
	Help: "Requests to environments' clusters, by kind of cluster and outcome (HTTP status class, error, canceled, or broken if blocked by the circuit breaker).",
}, []string{"target", "outcome"})

// breakersOpen describes the gauge of open circuit breakers. The gauge is computed at each scrape, so that removed or replaced clusters are
// not counted.
var breakersOpen = prometheus.NewDesc("steading_target_breakers_open",
	"Unreachable clusters, whose requests are blocked by the circuit breaker, by kind of cluster.", []string{"target"}, nil)

// Describe implements prometheus.Collector.
func (s *Set) Describe(ch chan<- *prometheus.Desc) { ch <- breakersOpen }

// Collect reports the number of open breakers by kind of cluster.
func (s *Set) Collect(ch chan<- prometheus.Metric) {
	open := map[Kind]int{Platform: 0, Context: 0}
	s.mu.Lock()
	for _, r := range s.byName {
		if r.breaker.open() {
			open[r.breaker.kind]++
		}
	}
	s.mu.Unlock()
	for kind, n := range open {
		ch <- prometheus.MustNewConstMetric(breakersOpen, prometheus.GaugeValue, float64(n), string(kind))
	}
}

func init() { metrics.Registry.MustRegister(requests) }
