package admission

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestThePlanOfAMove(t *testing.T) {
	amd, arm := []string{"amd64"}, []string{"arm64"}
	for name, tc := range map[string]struct {
		to            string
		architectures *Architectures
		// want is part of the refusal, or empty if the move is admitted.
		want string
	}{
		"the original does not count": {"lab", &Architectures{From: amd, To: amd}, ""},
		"nodes cannot be listed":      {"lab", &Architectures{From: amd}, ""},
		"another architecture":        {"lab", &Architectures{From: amd, To: arm}, "has the CPU architecture arm64"},
		"a failed lookup":             {"lab", &Architectures{Problem: "timeout"}, "(timeout)"},
		"a draining context":          {"old", nil, "is draining"},
		"a machine":                   {"box", nil, "is a machine"},
		"a pending lookup":            {"lab", nil, "undecided"},
	} {
		t.Run(name, func(t *testing.T) {
			draft := asks("draft", dryRun, in(tc.to), func(r *v1alpha1.Request) { r.PlanFor, r.PlanMove = "dev", true })
			draft.Architectures = tc.architectures
			s := tenant(limit(1), on(Context{Name: "lab"}, Context{Name: "old", Drain: true}), with(asks("dev").holds(steading.PlatformContext), draft))
			s.Quota.Total = small()
			s.Machines = []Context{{Name: "box"}}
			got := Decide(s)
			refusal := "undecided"
			if !got[1].Undecided {
				refusal = got[1].PlanVerdict.Message
			}
			if !strings.Contains(refusal, tc.want) || (refusal == "") != (tc.want == "") {
				t.Errorf("the refusal is %q, want %q", refusal, tc.want)
			}
			if got[0].Granted.Grant.Context != steading.PlatformContext || got[1].Granted != nil {
				t.Errorf("the plan has changed a grant: %+v", got)
			}
		})
	}
}
