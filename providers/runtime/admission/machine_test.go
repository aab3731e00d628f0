package admission

import (
	"cmp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestDecideWithAMachine(t *testing.T) {
	tiny := sized(sizeOf("100m", "64Mi", "0"))
	for name, tc := range map[string]struct {
		applicant        Applicant
		edit             func(*State)
		context, refusal string
	}{
		"Named":        {applicant: asks("a", in("forge"), tiny), context: "forge"},
		"NotNamed":     {applicant: asks("a"), context: "platform"},
		"NeedsNoChart": {applicant: asks("a", in("forge")), edit: func(s *State) { s.Chart, s.ChartProblem = nil, "down" }, context: "forge"},
		"OnlyMachines": {applicant: asks("a"), edit: func(s *State) { s.Platform = steading.PlatformClusterDenied }, refusal: "only machines (forge)"},
		"Full":         {applicant: asks("a", in("forge")), edit: func(s *State) { s.Machines[0].Max = full(0) }, refusal: "is full"},
		"Draining":     {applicant: asks("a", in("forge")), edit: func(s *State) { s.Machines[0].Drain = true }, refusal: "is draining"},
		"Floor":        {applicant: asks("a", in("forge"), tiny), edit: func(s *State) { s.MachineFloor = sizeOf("1", "0", "0") }, refusal: "cpu 100m is below the 1"},
		"Budget":       {applicant: asks("a", in("forge")), edit: func(s *State) { s.Quota.Total = sizeOf("1", "1Ti", "1Ti") }, refusal: "exceeds the quota of 1"},
		"Docker":       {applicant: asks("a", in("forge"), docker), refusal: "remove spec.docker"},
	} {
		t.Run(name, func(t *testing.T) {
			tc.applicant.Image = &steading.ChosenImage{Ref: "devops:1"}
			s := tenant(with(tc.applicant))
			s.Machines = []Context{{Name: "forge", Max: full(1)}}
			if tc.edit != nil {
				tc.edit(&s)
			}
			d := Decide(s)[0]
			g, r := cmp.Or(d.Granted, &Allocation{}).Grant, cmp.Or(d.Refusal, &v1alpha1.Refusal{})
			if g.Context != tc.context || g.OnMachine() != (tc.context == "forge") || !strings.Contains(r.Message, tc.refusal) {
				t.Errorf("got %+v and %q, want context %q and %q", g, r.Message, tc.context, tc.refusal)
			}
		})
	}
}

func TestASizeMustFitTheMachine(t *testing.T) {
	decide := func(a Applicant) Decision {
		a.Image = &steading.ChosenImage{Ref: "devops:1"}
		s := tenant(with(a))
		s.Machines = []Context{{Name: "forge", Max: full(1), Size: sizeOf("1", "900Mi", "0")}}
		return Decide(s)[0]
	}
	large := asks("a", in("forge"), sized(sizeOf("1", "1Gi", "1Gi")))
	if r := decide(large).Refusal; r == nil || r.Reason != string(steading.ReasonOverMachineSize) || !strings.Contains(r.Message, "memory 1Gi exceeds the 900Mi") {
		t.Errorf("more memory than the machine has: got %+v", r)
	}
	if d := decide(asks("a", in("forge"), sized(nil))); d.Granted == nil || d.Granted.Grant.Caps.Memory.String() != "900Mi" || d.Granted.Grant.Caps.Storage.IsZero() {
		t.Errorf("the default size: got %+v, %+v", d.Granted, d.Refusal)
	}
	large.Granted = &Allocation{Grant: v1alpha1.Grant{Context: "forge", Caps: large.Request.Size, Image: &steading.ChosenImage{}}}
	if d := decide(large); d.Refusal != nil || d.Granted.Grant.Version != large.Request.Version {
		t.Errorf("an update of an environment that already has its size: got %+v, %+v", d.Granted, d.Refusal)
	}
}
