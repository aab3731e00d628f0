package proxy

import (
	"net/http"

	"github.com/prometheus/client_golang/prometheus"
)

// An outcome is the result of a request at the gate.
type outcome string

const (
	outcomePassed      outcome = "passed"
	outcomeRefused     outcome = "refused"
	outcomeUnknown     outcome = "unknown"
	outcomeUnavailable outcome = "unavailable"
	outcomeUnanswered  outcome = "unanswered"
)

// outcomes maps the status of each of the gate's own pages to an outcome.
var outcomes = map[int]outcome{
	http.StatusUnauthorized: outcomeRefused, http.StatusForbidden: outcomeRefused, http.StatusNotFound: outcomeUnknown,
	http.StatusServiceUnavailable: outcomeUnavailable, http.StatusBadGateway: outcomeUnanswered,
}

// metrics are the gate's metrics. They contain no tenant or host names, because any pod that can reach the gate can read them.
type metrics struct {
	requests                       *prometheus.CounterVec
	held                           prometheus.Gauge
	overflows, wakes, failedWrites prometheus.Counter
}

// newMetrics creates the metrics and starts each series at zero, because Prometheus does not count a series' first value as an increase.
func newMetrics(r prometheus.Registerer) metrics {
	m := metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "steading_gate_requests_total",
			Help: "Requests by outcome: passed, refused (access denied), unknown (no such host), unavailable (app not ready), unanswered (no response). Excludes sign-in redirects.",
		}, []string{"outcome"}),
		held: prometheus.NewGauge(prometheus.GaugeOpts{Name: "steading_gate_held_requests", Help: "Requests that wait for an app to start."}),
		overflows: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "steading_gate_overflows_total", Help: "Requests that were rejected because too many were waiting.",
		}),
		wakes: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "steading_gate_wakes_total", Help: "Number of times that the auth proxy requested the start of an environment.",
		}),
		failedWrites: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "steading_gate_failed_writes_total", Help: "Failed attempts to request an environment's start, to report activity, or to confirm that a URL is blocked for a restore.",
		}),
	}
	m.requests.WithLabelValues(string(outcomePassed))
	for _, o := range outcomes {
		m.requests.WithLabelValues(string(o))
	}
	if r != nil {
		r.MustRegister(m.requests, m.held, m.overflows, m.wakes, m.failedWrites)
	}
	return m
}

func (m metrics) count(o outcome) { m.requests.WithLabelValues(string(o)).Inc() }
