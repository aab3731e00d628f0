package figures

import (
	"strings"
	"testing"
)

// compared returns the recorded figures, with costs and an earlier release.
func compared(t *testing.T) *Run {
	t.Helper()
	r, err := Read("../../../docs/benchmarks.json")
	if err != nil {
		t.Fatal(err)
	}
	r.Kubernetes = nil
	cost := func(seconds float64) *Load {
		return &Load{Requests: map[string]float64{"Helm": 51, "crossplane": 200}, CPU: map[string]float64{APIServer: seconds}}
	}
	r.Changes.Cost, r.Changes.RowCost = cost(2), cost(3)
	r.Changes.Distant = &Latency{Platform: Percentiles{P50: 5.5}, Outside: Percentiles{P50: 5}}
	r.Changes.Down.Platform.P50, r.Changes.Clone.Outside.P50 = 2.1, 8.8
	r.Bursts[0] = Burst{Environments: 100, Platform: 45, Cost: cost(1)}
	r.BurstAlone = &r.Circumstances
	r.Memory = []Memory{{Environments: 1000, OthersMiB: map[string]float64{"crossplane": 700}}}
	r.Release = &Release{
		Version: goalRelease,
		Changes: &Changes{
			Circumstances: r.Changes.Circumstances, Rounds: 1, Cost: cost(4), RowCost: cost(4),
			Down: Latency{Platform: Percentiles{P50: 2}}, Clone: Latency{Outside: Percentiles{P50: 8}},
		},
		Burst: &ReleaseBurst{r.Circumstances, Burst{Environments: 100, Platform: 60}},
	}
	return r
}

func reportAndPages(t *testing.T, r *Run) string {
	t.Helper()
	all := &strings.Builder{}
	if err := r.Markdown(all); err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"benchmarks.tmpl", "performance.tmpl"} {
		page, err := r.Render(name)
		if err != nil {
			t.Fatal(err)
		}
		all.WriteString(page)
	}
	return all.String()
}

func TestCostsAndComparisonsAreShownOnceMeasured(t *testing.T) {
	r := compared(t)
	with := reportAndPages(t, r)
	r.Release = nil
	r.Changes = &Changes{}
	r.Bursts[0].Cost = nil
	r.Memory[0].OthersMiB = nil
	without := reportAndPages(t, r)
	for _, text := range []string{
		"| <= 1.1 times | 1.05 (2.10 s against 2.00 s) | met |",
		"| <= 1.05 times | 1.10 (8.80 s against 8.00 s) | **missed** |",
		"| <= 215 | 251: crossplane 200, Helm 51 | **missed** |",
		"| <= 1 s more | 5.50 s against 5.00 s | met |",
		"| a burst of 100 | 45.00 s | 60.00 s | 0.75 |",
		"| memory of crossplane | 700 MiB |",
	} {
		if !strings.Contains(with, text) || strings.Contains(without, text) {
			t.Errorf("want %q only with its figures, got:\n%s", text, with)
		}
	}
}

func TestOtherHardwareAndBurstSizesAreNotCompared(t *testing.T) {
	r := compared(t)
	r.Release.Changes.Machine.Cores++
	r.Release.Burst.Environments = 20
	if got := r.Comparisons(); len(got) != 0 {
		t.Errorf("got %+v, want no comparison", got)
	}
}
