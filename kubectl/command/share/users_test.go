package share

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

func TestUsersWithoutASufficientRoleAreDetected(t *testing.T) {
	for name, tc := range map[string]struct {
		membersKind, user string
		may               steading.Permission
		want              bool
	}{
		"a member":             {"User", "ben", steading.MayWork, false},
		"a typo":               {"User", "bne", steading.MayWork, true},
		"maybe in a group":     {"Group", "bne", steading.MayWork, false},
		"a viewer cannot work": {"User", "vic", steading.MayWork, true},
		"a viewer can open":    {"User", "vic", steading.MayOpen, false},
	} {
		tenant := &steading.TenantSpec{Members: []steading.Subject{{Kind: tc.membersKind, Name: "ben"}}, Viewers: []steading.Subject{{Kind: "User", Name: "vic"}}}
		if got := client.HasNoRole(tenant, tc.may, tc.user); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestOnlyAnUnambiguousNameGetsTheLoginPrefix(t *testing.T) {
	for name, tc := range map[string]struct {
		owner       steading.Subject
		people      steading.People
		typed, want string
		doubt       bool
	}{
		"invited":             {typed: "ben", want: "login:ben"},
		"in full":             {typed: "login:ben", want: "login:ben"},
		"unknown":             {typed: "bne", want: "bne"},
		"both are named":      {owner: steading.Subject{Kind: "User", Name: "ben"}, typed: "ben", want: "ben"},
		"the login's group":   {owner: steading.Subject{Kind: "Group", Name: "login:admins"}, typed: "ben", want: "login:ben"},
		"the cluster's group": {owner: steading.Subject{Kind: "Group", Name: "admins"}, typed: "ben", want: "ben", doubt: true},
		"its person":          {people: steading.People{Person: "ben"}, typed: "ben", want: "ben", doubt: true},
		"shared already":      {people: steading.People{SharedWith: []steading.Colleague{{Kind: "User", Name: "ben"}}}, typed: "ben", want: "ben", doubt: true},
	} {
		tenant := &steading.TenantSpec{Owners: []steading.Subject{tc.owner}, Members: []steading.Subject{{Kind: "User", Name: "login:ben"}}}
		if got, doubt := resolveUser(tenant, tc.people, tc.typed); got != tc.want || doubt != tc.doubt {
			t.Errorf("%s: got %s, doubt %t", name, got, doubt)
		}
	}
}

func TestEndingASharePrefersTheExactName(t *testing.T) {
	people := steading.People{SharedWith: []steading.Colleague{{Kind: "User", Name: "login:ben"}, {Kind: "User", Name: "ben"}}}
	end := &Share{Users: []string{"ben"}}
	if err := end.edit(&people); err != nil || len(people.SharedWith) != 1 || people.SharedWith[0].Name != "login:ben" {
		t.Fatalf("the first end leaves %v: %v", people.SharedWith, err)
	}
	if err := end.edit(&people); err != nil || len(people.SharedWith) != 0 {
		t.Fatalf("the second end leaves %v: %v", people.SharedWith, err)
	}
	if end.edit(&people) == nil {
		t.Error("the third end succeeds")
	}
}
