package admission

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestASizeInTheWrongUnitIsExplained(t *testing.T) {
	for memory, want := range map[string]string{"256m": "in Mi or Gi", "4": "in Mi or Gi", "256Mi": "raise spec.size.memory"} {
		a := Applicant{}
		a.Request.Size = steading.MustResources("1", memory, "2Gi")
		if got := new(decider).raise(a, "memory"); !strings.Contains(got, want) {
			t.Errorf("memory %s: have %q, want %q", memory, got, want)
		}
	}
}
