package admission

import (
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAStartNeedsThePreviousSizeUntilTheNamespaceIsLowered(t *testing.T) {
	large, small := steading.MustResources("4", "8Gi", "10Gi"), steading.MustResources("2", "4Gi", "10Gi")
	h := Applicant{Granted: &Allocation{Grant: v1alpha1.Grant{Caps: large, GivenBack: true}}}.allocate(v1alpha1.Grant{Caps: small})
	if !h.Counts().Memory.IsZero() {
		t.Errorf("the stopped environment counts %s", amounts(*h.Counts()))
	}
	for _, tc := range []struct{ namespace, want *steading.Resources }{{large, large}, {small, small}, {large, small}} {
		h.Settle(*tc.namespace, nil)
		if !h.full().Equal(*tc.want) {
			t.Errorf("with a namespace of %s, a start needs %s, want %s", amounts(*tc.namespace), amounts(*h.full()), amounts(*tc.want))
		}
	}
}

func TestARefusalIsTemporaryIfAShrinkingEnvironmentReleasesEnough(t *testing.T) {
	budget := func(s *State) { s.Quota.Total = sizeOf("160", "64Gi", "1Ti") }
	for memory, want := range map[string]bool{"32Gi": true, "33Gi": false} {
		a := asks("a", sized(sizeOf("4", "32Gi", "16Gi"))).holds("platform").reserves(sizeOf("4", "36Gi", "16Gi"))
		b := asks("b", sized(sizeOf("4", memory, "16Gi"))).at(time.Second)
		got := Decide(tenant(budget, with(a, b)))[1].Refusal
		if got == nil || got.Temporary != want || strings.Contains(got.Message, "waiting for other environments") != want {
			t.Errorf("%s: got %v, want a refusal that is temporary: %t", memory, got, want)
		}
	}
}
