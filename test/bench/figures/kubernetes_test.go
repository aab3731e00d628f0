package figures

import (
	"strings"
	"testing"
)

func TestComparisonWithKubernetesIsShownOnceMeasured(t *testing.T) {
	r := compared(t)
	all := func() string {
		readme, err := r.Render("readme.tmpl")
		if err != nil {
			t.Fatal(err)
		}
		return reportAndPages(t, r) + readme
	}
	without := all()
	k := r.OfKubernetes(r.Circumstances, "-N")
	k.Waits[UncheckedChange] = Medians{Rounds: 3, Platform: 2.6, Outside: 2}
	with := all()
	for text, times := range map[string]int{
		"| that change without health checks | 2.6 s | 2.0 s for plain Deployments |": 2,
		"| <= 1.2 times | 1.30 (2.60 s against 2.00 s) | **missed** |":                1,
		"| `kubernetes` | 3 |": 1,
		"`-N`":                 2,
	} {
		if strings.Count(with, text) != times || strings.Contains(without, text) {
			t.Errorf("want %q %d times, and only with its figures, got:\n%s", text, times, with)
		}
	}
	if len(r.OfKubernetes(r.Circumstances, "-N").Waits) != 1 || len(r.OfKubernetes(r.Circumstances, "").Waits) != 0 {
		t.Error("want earlier rows kept only with the same compiler flags")
	}
}
