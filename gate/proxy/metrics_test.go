package proxy

import (
	"net/http"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/steading-dev/steading/gate/route"
)

func (w *world) wantMetric(what string, metric prometheus.Collector, want float64) {
	w.Helper()
	if have := testutil.ToFloat64(metric); have != want {
		w.Errorf("%s: the metric is %v, want %v", what, have, want)
	}
}

func TestEachRequestIsCountedOnceByItsOutcome(t *testing.T) {
	w := newWorld(t, func(out http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/drop" {
			panic(http.ErrAbortHandler)
		}
		out.WriteHeader(http.StatusForbidden) // A 403 from the app does not count as a refusal by the gate.
	}, 0)
	all, requests := []outcome{outcomePassed, outcomeRefused, outcomeUnknown, outcomeUnavailable, outcomeUnanswered}, w.gate.metrics.requests
	if n := testutil.CollectAndCount(requests); n != len(all) {
		t.Errorf("a new gate has %d series, want %d", n, len(all))
	}
	w.get(web, "/drop", w.token())
	w.get(web, "/", w.token())
	w.get(web, "/")
	w.get("nothing.example.com", "/")
	w.set(func(r *route.Route) { r.State = route.Stopped })
	w.get(web, "/", w.token())
	for _, o := range all {
		w.wantMetric(string(o), requests.WithLabelValues(string(o)), 1)
	}
}
