package share

import (
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestLogsWithMembersKeepsAnExistingShare(t *testing.T) {
	var p steading.People
	LogsWithMembers(&p)
	if len(p.SharedWith) != 1 || p.SharedWith[0] != steading.MembersReadLogs() {
		t.Fatalf("got %v", p.SharedWith)
	}
	p.SharedWith[0].May = steading.MayWork
	LogsWithMembers(&p)
	if len(p.SharedWith) != 1 || p.SharedWith[0].May != steading.MayWork {
		t.Errorf("an owner's choice became %v", p.SharedWith)
	}
}
