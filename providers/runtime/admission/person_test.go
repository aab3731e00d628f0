package admission

import (
	"slices"
	"testing"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestEachUserHasALimit(t *testing.T) {
	ada := func(r *v1alpha1.Request) { r.Person = "ada" }
	ben := func(r *v1alpha1.Request) { r.Person = "ben" }
	forA := func(r *v1alpha1.Request) { r.PlanFor = "a" }
	one, room := steading.PersonQuota{MaxEnvironments: new(int32(1))}, steading.PersonQuota{Total: sizeOf("7", "99Gi", "99Gi")}
	running := asks("a", ada).holds("platform")
	leaving, upgraded, grown := running, running, running
	leaving.Leaving = true
	upgraded.Request.Version = "2"
	grown.Request.Size = sizeOf("8", "16Gi", "2Gi")
	for name, tc := range map[string]struct {
		quota   steading.PersonQuota
		all     []Applicant
		refused []string
	}{
		"two at once":                    {one, []Applicant{asks("a", ada), asks("b", ada), asks("c", ben)}, []string{"b"}},
		"the owners' have no limit":      {one, []Applicant{asks("a"), asks("b")}, nil},
		"a deleted one frees its place":  {one, []Applicant{leaving, asks("b", ada)}, nil},
		"a deleted one keeps its size":   {room, []Applicant{leaving, asks("b", ada), asks("c", ben)}, []string{"b"}},
		"growth":                         {room, []Applicant{grown}, []string{"a"}},
		"an upgrade above the limit":     {room, []Applicant{upgraded, asks("b", ada).holds("platform")}, nil},
		"a plan counts its subject once": {room, []Applicant{running, asks("p", ada, dryRun, forA, sized(sizeOf("7", "16Gi", "2Gi")))}, nil},
	} {
		t.Run(name, func(t *testing.T) {
			s := tenant(with(tc.all...))
			s.Quota.PerPerson = &tc.quota
			var refused []string
			for _, d := range Decide(s) {
				if d.Refusal != nil && d.Refusal.Reason != string(steading.ReasonPersonLimit) {
					t.Errorf("refused for another reason: %+v", d.Refusal)
				}
				if d.Refusal != nil || d.PlanVerdict != nil && !d.PlanVerdict.Admitted {
					refused = append(refused, string(d.UID))
				}
			}
			if !slices.Equal(refused, tc.refused) {
				t.Errorf("refused %v, want %v", refused, tc.refused)
			}
		})
	}
}

func TestTheDefaultSizeFitsTheUsersTotal(t *testing.T) {
	unsized := func(person string) func(*v1alpha1.Request) {
		return func(r *v1alpha1.Request) {
			r.Person = person
			r.Size = nil
		}
	}
	handedOver := asks("a", unsized("ada")).holds("platform")
	handedOver.Granted.Grant.Caps = sizeOf("12", "30Gi", "50Gi")
	handedOver.Request.Version = "2"
	for name, tc := range map[string]struct {
		applicant Applicant
		want      *steading.Resources
	}{
		"a member's":          {asks("a", unsized("ada")), sizeOf("8", "20Gi", "50Gi")},
		"the owners'":         {asks("a", unsized("")), sizeOf("12", "30Gi", "50Gi")},
		"one that was larger": {handedOver, sizeOf("12", "30Gi", "50Gi")},
	} {
		s := tenant(with(tc.applicant))
		s.Quota.PerEnvironment = sizeOf("12", "30Gi", "50Gi")
		s.Quota.PerPerson = &steading.PersonQuota{Total: sizeOf("8", "20Gi", "100Gi")}
		if d := Decide(s)[0]; d.Refusal != nil || !d.Granted.Grant.Caps.Equal(*tc.want) {
			t.Errorf("%s: got %+v and %+v, want %+v", name, d.Refusal, d.Granted, tc.want)
		}
	}
}
