package trace

import (
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestPlanResultComesFromItsFieldOrFromLegacyText(t *testing.T) {
	refused := &steading.PlanVerdict{Reason: "ImageDenied", Message: "not on the list (of images): choose another"}
	for name, tc := range map[string]struct {
		status steading.EnvironmentStatus
		want   *steading.PlanVerdict
	}{
		"NoPlanYet":       {},
		"Field":           {steading.EnvironmentStatus{Plan: []string{"in any words"}, PlanVerdict: refused}, refused},
		"EarlierAdmitted": {steading.EnvironmentStatus{Plan: []string{"place", "deploy"}}, &steading.PlanVerdict{Admitted: true}},
		"EarlierRefused":  {steading.EnvironmentStatus{Plan: []string{"place", "refuse (ImageDenied): " + refused.Message}}, refused},
	} {
		if diff := cmp.Diff(tc.want, PlanResultOf(tc.status)); diff != "" {
			t.Errorf("%s: -want +got\n%s", name, diff)
		}
	}
}

func TestAStaleEnvironmentIsBroken(t *testing.T) {
	for _, status := range []steading.EnvironmentStatus{
		{Stale: true, Message: "in any words"},
		{Message: "this is as it was seen last: no answer"},
	} {
		if got := Summarize(&steading.Environment{Status: status}).State; got != Broken {
			t.Errorf("%+v is %s", status, got)
		}
	}
}

func TestATemporaryRefusalIsAWait(t *testing.T) {
	for name, tc := range map[string]struct {
		temporary bool
		message   string
		want      State
	}{
		"Field":   {true, "in any words", Waiting},
		"Earlier": {false, "waiting for other environments to finish shrinking. Until their changes have worked, it is too large", Waiting},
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
