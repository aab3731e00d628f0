//go:build node

package upgrade

import (
	"cmp"
	"context"
	"errors"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness"
)

// bundles is the scenario of a full and an incremental backup of the example environment hello.
type bundles struct {
	// full is the ID of the first backup.
	full string
	// saved describes the home's files at the time of the second backup.
	saved string
	// safety is the TenantExport of a safety copy whose period has started, since v0.9.0.
	safety *backupv1.TenantExport
}

// describeHome prints each file's name, mode and digest.
const describeHome = `cd; find . -type f | sort | while read -r file; do echo $(stat -c %a "$file") $(sha256sum "$file"); done`

func (b *bundles) create(t *testing.T, release version) {
	suite.WaitFor(t, harness.Environment("globex", "hello"), "ready", harness.Ready)
	shell(t, "hello", runtime, "cd; head -c 2000000 /dev/urandom >large; echo first >notes; chmod 600 notes; echo old >gone")
	b.full = b.backUp(t, release, "full", "").Bundle
	shell(t, "hello", runtime, "cd; echo second >>notes; mkdir new; mv gone new/moved")
	deltas := fromPrevious()
	if deltas { // A change in a file above 1 MiB is stored as a delta, in a bundle with schemaVersion 3.
		shell(t, "hello", runtime, "cd; echo appended >>large")
	}
	if home := b.backUp(t, release, "incremental", b.full).Stores[0]; deltas && home.PatchedSHA256 == "" {
		t.Fatalf("the incremental backup has %+v, want a delta", home)
	}
	b.saved = shell(t, "hello", runtime, describeHome)
	t.Logf("the home has\n%s", b.saved)
	if fromPrevious() {
		release.owner.Run(t, "restore", "globex/hello", "--from", "incremental")
		b.awaitSafetyCopy(t)
	}
}

func (b *bundles) awaitSafetyCopy(t *testing.T) {
	t.Helper()
	harness.Eventually(t, "a safety copy with a date", func(ctx context.Context) error {
		all := &backupv1.TenantExportList{}
		err := suite.Admin.List(ctx, all, client.InNamespace(names.TenantNamespace("globex")))
		for i, x := range all.Items {
			if e := x.Status.Environments; len(e) > 0 && e[0].Name == "hello" && e[0].SafetyOf != "" && !e[0].End().IsZero() {
				b.safety = &all.Items[i]
				return nil
			}
		}
		return cmp.Or(err, errors.New("there is none"))
	})
}

func (b *bundles) check(t *testing.T, installed version) {
	installed.owner.Want(t, "backups globex/hello", 0, "full", "incremental")
	b.wantSameDate(t)
}

func (b *bundles) wantSameDate(t *testing.T) {
	t.Helper()
	if b.safety == nil {
		return
	}
	was, is := b.safety.Status.Environments[0], harness.Get(t, &suite, b.safety.DeepCopy()).Status.Environments[0]
	if !is.Good() || !is.End().Equal(was.End()) {
		t.Errorf("the safety copy is %s and ends at %s, want %s", is.Phase, is.End(), was.End())
	}
}

// change creates another backup based on the release's full backup. It then restores the incremental backup, which also needs the full
// backup.
func (b *bundles) change(t *testing.T, ours version) {
	shell(t, "hello", runtime, "cd; echo third >notes; rm -r new; echo later >later")
	b.backUp(t, ours, "later", b.full)
	shell(t, "hello", runtime, "cd; rm large")
	ours.owner.Run(t, "restore", "globex/hello", "--from", "incremental")
	if now := shell(t, "hello", runtime, describeHome); now != b.saved || now == "" {
		t.Errorf("the home had\n%s\nand after the restore has\n%s", b.saved, now)
	}
	b.wantSameDate(t)
}

// backUp creates a backup and returns its status. If base is not empty, it expects the backup to contain only the difference from that base.
func (*bundles) backUp(t *testing.T, v version, name, base string) backupv1.EnvironmentExport {
	t.Helper()
	v.owner.Run(t, "backup", "globex/hello", "--name", name)
	export := &backupv1.TenantExport{ObjectMeta: metav1.ObjectMeta{Namespace: names.TenantNamespace("globex"), Name: name}}
	made := harness.Get(t, &suite, export).Status.Environments[0]
	if home := made.Stores[0]; home.Base != base || base != "" && home.Size > 100_000 {
		t.Fatalf("the backup %s has %+v, want the base %q", name, home, base)
	}
	return made
}
