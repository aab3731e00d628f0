package trace

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAStaleEnvironmentIsBroken(t *testing.T) {
	if got := Summarize(&steading.Environment{Status: steading.EnvironmentStatus{Stale: true}}).State; got != Broken {
		t.Errorf("the state is %s", got)
	}
}

func TestATemporaryRefusalIsAWait(t *testing.T) {
	for name, tc := range map[string]struct {
		temporary bool
		message   string
		want      State
	}{
		"Field":   {true, "in any words", Waiting},
		"Lasting": {false, "it is too large", Broken},
	} {
		e := &steading.Environment{Status: steading.EnvironmentStatus{LastRefusalTemporary: tc.temporary}}
		e.Status.SetConditions(xpv2.Condition{Type: steading.ConditionAdmitted, Status: "False", Reason: steading.ReasonOverTenantTotal, Message: tc.message})
		if got := Summarize(e).State; got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

func TestAnAdmittedEnvironmentDoesNotWaitForRoom(t *testing.T) {
	status := steading.EnvironmentStatus{LastRefusalTemporary: true}
	status.SetConditions(xpv2.Condition{Type: steading.ConditionAdmitted, Status: "True", Reason: steading.ReasonGranted})
	if AwaitsRoom(status) {
		t.Error("a refusal that has ended counts as a wait")
	}
}
