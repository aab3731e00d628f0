package serverpoll

import (
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

// requests counts API requests. Its label values are bounded, because operations and results are constants of package api.
var requests = prometheus.NewCounterVec(prometheus.CounterOpts{
	Name: "steading_runners_api_requests_total",
	Help: "Requests to the servers of pools, by operation (version, jobs, runners, runner, registration_token, register, deregister, user, workflow, withdraw, fail) and by result.",
}, []string{"operation", "result"})

// pollAge describes the metric for the time since the last successful poll. It is computed at scrape time, because it must keep growing
// when no poll happens.
var pollAge = prometheus.NewDesc("steading_runners_poll_age_seconds",
	"Time since the last successful poll, or since polling began if no poll has succeeded.", []string{"tenant", "pool"}, nil)

// Describe implements prometheus.Collector.
func (s *Servers) Describe(ch chan<- *prometheus.Desc) { ch <- pollAge }

// Collect reports each pool's poll age.
func (s *Servers) Collect(ch chan<- prometheus.Metric) {
	s.mu.Lock()
	all := slices.Collect(maps.Values(s.sessions))
	s.mu.Unlock()
	for _, one := range all {
		for pool, age := range one.ages() {
			tenant, name, _ := strings.Cut(pool.Name, "-")
			ch <- prometheus.MustNewConstMetric(pollAge, prometheus.GaugeValue, age.Seconds(), tenant, name)
		}
	}
}

// ages returns each pool's time since the last successful poll, or since it subscribed if that is later.
func (s *Session) ages() map[client.ObjectKey]time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make(map[client.ObjectKey]time.Duration, len(s.pools))
	for pool, p := range s.pools {
		since := p.since
		if s.listing.Began.After(since) {
			since = s.listing.Began
		}
		all[pool] = s.servers.o.Clock.Since(since)
	}
	return all
}

func init() { metrics.Registry.MustRegister(requests) }

func observe(operation, result string, _ time.Duration) {
	requests.WithLabelValues(operation, result).Inc()
}
