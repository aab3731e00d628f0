package clusterclient

import (
	"errors"
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/client-go/rest"
)

// The breaker of a replaced or removed cluster is no longer counted, even with requests in flight.
func TestBreakersOfRemovedClustersAreNotCounted(t *testing.T) {
	fails := roundTrip(func(*http.Request) (*http.Response, error) { return nil, errors.New("connection refused") })
	clusterSet := New()
	add := func(name string, kind Kind) {
		t.Helper()
		if err := clusterSet.Add(name, kind, &rest.Config{Host: "https://127.0.0.1:1"}); err != nil {
			t.Fatal(err)
		}
	}
	breaks := func(name string) {
		ask := asking(t, clusterSet.byName[name].breaker.wrap(fails))
		for range breakerFailures {
			_ = ask()
		}
	}
	is := func(when string, want map[string]float64) {
		t.Helper()
		if diff := cmp.Diff(want, open(t, clusterSet)); diff != "" {
			t.Errorf("%s: -want, +got:\n%s", when, diff)
		}
	}
	add("platform", Platform)
	add("acme-edge", Context)
	add("acme-far", Context)
	is("all answer", map[string]float64{"platform": 0, "context": 0})
	breaks("acme-edge")
	breaks("acme-far")
	is("two do not answer", map[string]float64{"platform": 0, "context": 2})
	add("acme-edge", Context)
	is("one is corrected", map[string]float64{"platform": 0, "context": 1})
	clusterSet.Remove("acme-far")
	is("the other is removed", map[string]float64{"platform": 0, "context": 0})
}

// open returns the gauge of open breakers by kind of cluster.
func open(t *testing.T, clusterSet *Set) map[string]float64 {
	t.Helper()
	r := prometheus.NewPedanticRegistry()
	if err := r.Register(clusterSet); err != nil {
		t.Fatal(err)
	}
	all, err := r.Gather()
	if err != nil {
		t.Fatal(err)
	}
	if len(all) != 1 {
		t.Fatalf("have %v, want one metric", all)
	}
	n := map[string]float64{}
	for _, m := range all[0].GetMetric() {
		n[m.GetLabel()[0].GetValue()] = m.GetGauge().GetValue()
	}
	return n
}
