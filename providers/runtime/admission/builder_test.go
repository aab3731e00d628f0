package admission

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func building(s *State) {
	s.Builds = &steading.Builds{}
	s.Builder = v1alpha1.GrantedBuilder{Image: "buildkit:1"}
}

func builderOf(person string) Applicant {
	return asks("builder-"+person, noSize, func(r *v1alpha1.Request) {
		r.Builder = true
		r.Person = person
		r.Workspace = &v1alpha1.WorkspaceRequest{Digest: "a", Sized: true}
	})
}

// decideOn returns the decision on a builder, given the tenant's other applicants.
func decideOn(s State, a Applicant) Decision {
	s.CompleteBuilder(&a)
	s.Applicants = append([]Applicant{a}, s.Applicants...)
	return Decide(s)[0]
}

func TestABuilderGetsTheOperatorsSettings(t *testing.T) {
	a := builderOf("ada")
	a.Granted = decideOn(tenant(building), a).Granted
	if g := a.Granted.Grant; g.Builder.Image != "buildkit:1" || !g.Workspace.Share.Equal(*sizeOf("2", "4Gi", "20Gi")) {
		t.Fatalf("the grant is %+v with the share %+v", g, g.Workspace.Share)
	}
	if again := decideOn(tenant(building), a); again.Granted != a.Granted {
		t.Error("it was decided again without a change")
	}
	changed := decideOn(tenant(building, func(s *State) {
		s.Builder.Image = "buildkit:2"
		s.Builds.Size = sizeOf("1", "8Gi", "5Gi")
	}), a)
	if g := changed.Granted.Grant; changed.Refusal != nil || g.Builder.Image != "buildkit:2" || !g.Caps.Equal(*sizeOf("1", "8Gi", "20Gi")) {
		t.Errorf("want the new image and size with the cache that it has, got %+v: %+v", g, changed.Refusal)
	}
}

func TestQuotaLimitsThatApplyToABuilder(t *testing.T) {
	own := asks("shop", func(r *v1alpha1.Request) { r.Person = "ada" }).holds(steading.PlatformContext)
	another := builderOf("bob")
	another.Granted = decideOn(tenant(building), another).Granted
	another.Paused = true
	for name, tc := range map[string]struct {
		state State
		want  string
	}{
		"not allowed":              {tenant(), "may not build in the cluster"},
		"beside the last place":    {tenant(building, with(own), limit(1)), ""},
		"beside a full context":    {tenant(building, with(own), func(s *State) { s.Contexts[0].Max = full(1) }), ""},
		"beyond as many builders":  {tenant(building, with(another), limit(1)), "1 of at most 1 builders"},
		"beyond the tenant's room": {tenant(building, with(own), func(s *State) { s.Quota.Total = sizeOf("5", "1Ti", "1Ti") }), "lower the Tenant's spec.builds.size.cpu"},
		"beside all that a person may have": {tenant(building, with(own), func(s *State) {
			s.Quota.PerPerson = &steading.PersonQuota{MaxEnvironments: full(1), Total: small()}
		}), ""},
	} {
		got := decideOn(tc.state, builderOf("ada")).Refusal
		if (got == nil) != (tc.want == "") || got != nil && !strings.Contains(got.Message, tc.want) {
			t.Errorf("%s: the refusal is %+v, want %q", name, got, tc.want)
		}
	}
}

func TestABuilderCountsOnlyWhileItRuns(t *testing.T) {
	a := builderOf("ada")
	a.Granted = decideOn(tenant(building), a).Granted
	a.Request.Stopped = true
	a.Down = true
	s := tenant(building, with(a))
	s.StopAndStart()
	if counts := s.Applicants[0].Granted.Counts(); !counts.Equal(*sizeOf("0", "0", "20Gi")) {
		t.Errorf("a stopped builder counts %+v, want only its cache", counts)
	}
}
