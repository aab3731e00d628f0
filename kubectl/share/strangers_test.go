package share

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestStrangers(t *testing.T) {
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
		if got := isStranger(tenant, tc.may, tc.user); got != tc.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
