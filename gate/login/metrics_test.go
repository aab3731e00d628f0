package login

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/client_golang/prometheus"
)

func TestASignInIsCountedByItsOutcome(t *testing.T) {
	for outcome, change := range map[string]func(*Options){
		"ok":      func(*Options) {},
		"refused": func(o *Options) { o.Claims.Required = map[string]string{"hd": "example.com"} },
		"failed":  func(o *Options) { o.Provider.ClientSecret = "wrong" },
	} {
		registry := prometheus.NewRegistry()
		u := start(t, func(o *Options) {
			o.Metrics = registry
			change(o)
		})
		u.submit(u.begin("https://"+host, browser))
		families, err := registry.Gather()
		if err != nil || len(families) != 1 {
			t.Fatalf("the metrics are %v: %v", families, err)
		}
		have, want := map[string]float64{}, map[string]float64{"ok": 0, "refused": 0, "failed": 0}
		want[outcome] = 1
		for _, m := range families[0].GetMetric() {
			have[m.GetLabel()[0].GetValue()] = m.GetCounter().GetValue()
		}
		if diff := cmp.Diff(want, have); diff != "" {
			t.Errorf("%s: -want +have:\n%s", outcome, diff)
		}
	}
}
