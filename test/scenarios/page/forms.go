//go:build node

package page

import (
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/scenarios/backups"
)

// testAMemberCreatesAndDeletesInTheWebUI fills in the forms with the keyboard. The member creates, renames, deletes and restores an
// environment.
func testAMemberCreatesAndDeletesInTheWebUI(t *testing.T) {
	volumes := backups.Offer(t, "stark")
	s := newTeam(t)
	allow := func(environments int32) {
		harness.Change(t, suite, s.tenant, func(x *steading.Tenant) { x.Spec.Quota.MaxEnvironments = &environments })
	}
	allow(1)
	s.become(t, "mia@example.com", "member")
	s.See(t, "#own .pill", "Running")
	s.OpenForm(t, s.address, "#new")
	if refusal := s.TryForm(t, "jk2\t"+suite.Registry.Host()+"/nginx:1"); !strings.Contains(refusal, "maxEnvironments") {
		t.Fatalf("the refusal is %q, want one that names the quota", refusal)
	}
	s.look(t, "new-refused")

	allow(7)
	s.See(t, "#allowance dd", "6 free of 7")
	s.See(t, "#problem", "maxEnvironments")
	s.SubmitForm(t, "")
	s.See(t, "h1", "stark/jk2")
	if person := harness.Get(t, suite, harness.Environment("stark", "jk2")).Spec.Person; person != mia {
		t.Errorf("the environment belongs to %q, want %s", person, mia)
	}

	s.rename(t, volumes)
	s.restore(t, volumes)
}

// rename clones jk2, and deletes it while the clone's backup is unfinished.
func (s *team) rename(t *testing.T, volumes backups.Volumes) {
	original := suite.WaitFor(t, harness.Environment("stark", "jk2"), "ready", harness.Ready)
	volumes.Write(t, original, "first")
	resume := volumes.Stall(original)
	s.OpenForm(t, s.address+"environments/stark/jk2", "#clone")
	s.WantAccessible(t)
	s.SubmitForm(t, "renamed")
	s.OpenForm(t, s.address+"environments/stark/jk2", "#delete")
	s.See(t, ".awaited", "The deletion waits until backup jk2-")
	s.WantAccessible(t)
	s.SubmitForm(t, "jk2")
	s.See(t, "#cause", "the deletion waits for backup jk2-")
	resume()
	s.See(t, "h1", "jk2 does not exist")
	volumes.Want(t, suite.WaitFor(t, harness.Environment("stark", "renamed"), "ready", harness.Ready), "first")
}

// restore deletes the clone, and restores it from its last backup.
func (s *team) restore(t *testing.T, volumes backups.Volumes) {
	harness.Change(t, suite, s.tenant, func(x *steading.Tenant) { x.Spec.Backup = &steading.TenantBackup{KeepDeleted: "7d"} })
	clone := suite.WaitFor(t, harness.Environment("stark", "renamed"), "prepared for its last backup", func(e *steading.Environment) bool {
		return e.Status.KeepDeleted != ""
	})
	volumes.Write(t, clone, "second")
	s.DeleteEnvironment(t, s.address, "stark/renamed")
	s.See(t, "#restore", "Restore from a backup")
	s.look(t, "deleted")
	s.open(t, "environments?q=renamed")
	s.See(t, "#deleted tbody tr", "kept until")
	s.look(t, "deleted-list")
	s.OpenForm(t, s.address+"environments?q=renamed", "#deleted a")
	s.See(t, "#form label:has(:checked)", "renamed-final-")
	s.WantAccessible(t)
	s.SubmitForm(t, "")
	s.See(t, ".title .pill", "Running")
	volumes.Want(t, suite.WaitFor(t, harness.Environment("stark", "renamed"), "ready", harness.Ready), "second")

	// Without a last backup, the cleanup after this test needs no bucket.
	harness.Change(t, suite, s.tenant, func(x *steading.Tenant) { x.Spec.Backup = harness.NoBackups() })
	for _, name := range []string{"renamed", "shop"} {
		suite.WaitFor(t, harness.Environment("stark", name), "without a last backup", func(e *steading.Environment) bool { return e.Status.KeepDeleted == "" })
	}
}
