package v1alpha1

import (
	"strings"
	"testing"
)

func TestTheLogsPermissionGrantsNoOtherAccess(t *testing.T) {
	p := People{Person: "ci", SharedWith: []Colleague{MembersReadLogs()}}
	who := &Requester{User: "ada", Groups: []string{"system:authenticated"}}
	if err := p.CheckLogs("shop", who); err != nil {
		t.Errorf("the logs are refused: %v", err)
	}
	if invited := p.Invited(); len(invited) != 1 || invited[0].Name != "ci" || p.LetsCopy(who.User, who.Groups) {
		t.Errorf("Logs also opens URLs or backups; the invited are %v", invited)
	}
	if err := p.CheckWork("shop", who); err == nil || !strings.Contains(err.Error(), "ask an owner") {
		t.Errorf("CheckWork returns %v, want a refusal that points to an owner", err)
	}
	p.Person = ""
	if invited := p.Invited(); len(invited) != 0 || p.SharedWith[0] != MembersReadLogs() {
		t.Errorf("Invited returns %v, and leaves %v", invited, p.SharedWith)
	}
}

func TestOnlyLogsAndWorkPermissionsAllowReadingLogs(t *testing.T) {
	for may, want := range map[Permission]bool{"": false, MayOpen: false, MayCopy: false, MayWork: true, MayLogs: true} {
		p := People{SharedWith: []Colleague{{Kind: "User", Name: "ada", May: may}}}
		if p.LetsReadLogs("ada", nil) != want || p.LetsReadLogs("ben", nil) {
			t.Errorf("with %q, want the logs open to ada: %t, and closed to ben", may, want)
		}
	}
}
