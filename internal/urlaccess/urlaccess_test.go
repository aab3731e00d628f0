package urlaccess_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/urlaccess"
)

const owners, team, signedIn, public = steading.AccessOwners, steading.AccessTeam, steading.AccessSignedIn, steading.AccessPublic

func TestOnlyAStatedAccessIsWiderThanTheInheritedOne(t *testing.T) {
	for name, tc := range map[string]struct{ tenant, claim, marked, inherited, want steading.Access }{
		"Nothing is set":                  {want: team},
		"The Tenant is public":            {tenant: public, want: public},
		"The source was private":          {tenant: public, inherited: owners, want: owners},
		"The source was wider":            {tenant: owners, inherited: signedIn, want: owners},
		"The claim states an access":      {claim: public, inherited: owners, want: public},
		"A command's default":             {claim: team, marked: team, inherited: owners, want: owners},
		"A command's default is narrower": {tenant: public, claim: team, marked: team, want: team},
		"A command's default was edited":  {claim: signedIn, marked: team, inherited: owners, want: signedIn},
	} {
		e := &steading.Environment{}
		e.Annotations = map[string]string{names.AnnotationDefaultAccess: string(tc.marked)}
		e.Spec.Expose.Access = tc.claim
		e.Status.InheritedAccess = tc.inherited
		if got := urlaccess.Effective(e, &steading.ExposePolicy{Access: tc.tenant}); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}

func TestLimitIsTheNarrowestAccessThatTheCopyDoesNotRestrictItself(t *testing.T) {
	admin := []steading.Route{{Host: "admin", Access: owners}}
	source := urlaccess.Source{urlaccess.RulesOf(public, admin, nil), urlaccess.RulesOf(signedIn, nil, nil)}
	if got := source.Limit(nil); got != owners {
		t.Errorf("a copy without routes gets %s", got)
	}
	if got := source.Limit(admin); got != signedIn {
		t.Errorf("a copy with the same route gets %s", got)
	}
}

func TestARouteIsAllowedOnlyWhereTheSourceIsAsOpen(t *testing.T) {
	routes := []steading.Route{{Host: "web", Path: "/hooks", Access: public}, {Host: "admin", Access: owners}}
	source := urlaccess.Source{urlaccess.RulesOf(team, routes, nil)}
	for route, want := range map[steading.Route]bool{
		{Host: "web", Path: "/hooks", Access: public}:      true,
		{Host: "web", Path: "/hooks/push", Access: public}: true,
		{Host: "web", Path: "/hooksets", Access: public}:   false,
		{Host: "api", Path: "/hooks", Access: public}:      false,
		{Host: "web", Access: team}:                        true,
		{Host: "admin", Access: team}:                      false,
	} {
		if got := source.Allows(route); got != want {
			t.Errorf("%+v: got %t", route, got)
		}
	}
	if limited := (urlaccess.Source{urlaccess.RulesOf(team, routes, &steading.ExposePolicy{WidestAccess: signedIn})}); limited.Allows(routes[0]) {
		t.Error("a path that the Tenant kept private counts as public")
	}
}

func TestUnstateKeepsOnlyRestrictionsAndServices(t *testing.T) {
	x := steading.Expose{Access: public, Routes: []steading.Route{
		{Host: "web", Path: "/hooks", Access: public}, {Host: "web", Path: "/api", Service: "api", Access: public},
		{Host: "docs", Access: team}, {Host: "admin", Access: owners},
	}}
	urlaccess.Unstate(&x)
	want := steading.Expose{Routes: []steading.Route{{Host: "web", Path: "/api", Service: "api"}, {Host: "admin", Access: owners}}}
	if diff := cmp.Diff(want, x); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
