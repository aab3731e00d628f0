package admission

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestARequiredRestrictionRejectsDockerDespiteAGrant(t *testing.T) {
	required := func(s *State) { s.Restricted = true }
	for _, a := range []Applicant{asks("dev", docker), asks("dev", docker).holds(steading.PlatformContext)} {
		if r := Decide(tenant(required, with(a)))[0].Refusal; r == nil || r.Reason != string(steading.ReasonCannotRestrict) {
			t.Errorf("got the refusal %+v", r)
		}
	}
	if r := Decide(tenant(required, with(asks("dev"))))[0].Refusal; r != nil {
		t.Errorf("without docker, got the refusal %+v", r)
	}
}
