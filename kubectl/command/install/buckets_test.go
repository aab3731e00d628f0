package install

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/test/fakes/installation"
	"github.com/steading-dev/steading/test/harness/slow"
)

const again = "kubectl steading install"

// withBucket returns an operator who has installed a platform with a bucket, and has backed up the number 1.
func withBucket(t *testing.T) (*operator, *installation.S3) {
	t.Helper()
	slow.Test(t)
	o, server := newOperator(t), installation.NewS3(t)
	o.useCredential(server)
	o.run(original+" --bucket "+server.URL, "Enable recovery kits", "Keep a copy of the keys", "opens the recovery kits", "is ready", "!Warning")
	must(t, o.cluster.BackUp(t.Context(), 1))
	return o, server
}

func (o *operator) wantRestored(want int) {
	o.Helper()
	if got, err := o.cluster.Restore(o.Context()); got != want {
		o.Errorf("a restore gets backup %d and the error %v, want backup %d", got, err, want)
	}
}

func TestCredentialIsReplacedOnlyIfTheBucketRejectsIt(t *testing.T) {
	o, server := withBucket(t)
	withFlag := again + " --bucket " + server.URL
	setCredential(t, "for-the-cluster", "secret")
	o.run(withFlag, "are not used", "Nothing was changed")

	server.Rotate()
	o.fail(withFlag, "rejects both", "nothing was changed")
	o.useCredential(server)
	o.run(again+" --version 0.9.1", "is installed", "backups fail", withFlag, "!is ready", "!Change the Secret")
	o.run(withFlag, "is used", "Change the Secret backup-bucket", "is ready")
	o.wantRestored(1)
}

func TestBackupsStayReadableAfterAMove(t *testing.T) {
	o, first := withBucket(t)
	second := installation.NewS3(t)
	o.useCredential(second)
	o.run(again+" --bucket "+second.URL+"/folder", "to the bucket backups/folder", "stays readable, with 1 backup", "Create the Secret backup-bucket-2")
	o.wantRestored(1)
	must(t, o.cluster.BackUp(t.Context(), 2))
	o.run("kubectl steading bundles list", "acme/backup-1/", "acme/backup-2/")

	setCredential(t, "", "")
	o.run(again+" --bucket "+first.URL, "!Secret")
	o.wantRestored(2)

	o.cluster.Delete(installation.Secret("backup-bucket-2"))
	o.run(again, "cannot be restored: its Secret backup-bucket-2 does not exist")
	must(t, o.cluster.CheckBackups(t.Context()))
	o.wantRestored(1)
}

func TestUnavailableBucketIsNamedAndNotKept(t *testing.T) {
	o, first := withBucket(t)
	first.Rotate()
	second := installation.NewS3(t)
	o.useCredential(second)
	o.run(again+" --bucket "+second.URL, "can no longer be restored", "--bucket "+first.URL+" reads them again")
	must(t, o.cluster.BackUp(t.Context(), 2))
	o.wantRestored(2)
}

func TestBucketThatOnlyPodsReachIsTriedFromTheCluster(t *testing.T) {
	slow.Test(t)
	o, server := newOperator(t), installation.NewS3(t)
	o.reachOnlyFromPods()
	line := original + " --bucket " + server.URL
	setCredential(t, "mistyped", "secret")
	o.run(line+" --dry-run", "was not tried", "!temporary pod")
	o.fail(line, "temporary pod", "InvalidAccessKeyId", "nothing was changed")
	o.useCredential(server)
	o.fail(original+" --bucket http://s3.example.com/backups", "Check that the cluster can connect")
	o.run(line, "Enable recovery kits", "is ready")
	if left, err := list[object](t.Context(), client.For(o.cluster.Config(), ""), pods); err != nil || len(left) > 0 {
		t.Errorf("got the pods %v and the error %v, want none", left, err)
	}
}

func TestKitsStayOffUnlessTheInstallationIsNew(t *testing.T) {
	o, server := withBucket(t)
	o.cluster = installation.New(t, o.clock)
	o.run(original+" --bucket "+server.URL, "cannot open backups of acme/dev", "To recover that platform", "!Enable recovery kits")
	if strings.Contains(fmt.Sprint(o.helm().Values()), "keepUsageEvents") {
		t.Error("a recovery has got the defaults of a new installation")
	}

	o.cluster = installation.New(t, o.clock)
	own := file(t, "settings: {backup: {recoveryKit: {recipients: [age1own]}}}")
	o.run(original+" --bucket "+server.URL+"/own --values '"+own+"'", "!Enable recovery kits")

	o.cluster = installation.New(t, o.clock)
	o.run(original)
	o.run(again+" --bucket "+server.URL+"/later", "!Enable recovery kits")
}

func TestUnsavedKeysAreReportedUntilTheyAreSaved(t *testing.T) {
	slow.Test(t)
	o, server := newOperator(t), installation.NewS3(t)
	o.useCredential(server)
	// Even root cannot create a file in a deleted directory.
	dir, err := os.Getwd()
	must(t, err)
	if err := os.Remove(dir); err != nil {
		t.Skip("this system cannot delete the working directory:", err)
	}
	const warning = "the backup keys have no copy"
	o.run(original+" --bucket "+server.URL, warning, "recovery kits stay off", "is ready")
	o.run(again, warning)
	o.fail("kubectl steading uninstall", "nothing was deleted")

	t.Chdir(t.TempDir())
	o.run(again, "Keep a copy of the keys", "!"+warning)
	o.run(again, "!keys")
	if files := o.files("*"); len(files) != 1 || o.cluster.BackupSettings().RecoveryKit != nil {
		t.Errorf("got the files %v, want only the backup keys, and no recovery kits", files)
	}
}

func TestFailedRunDoesNotRevertASettingThatWasChangedByHand(t *testing.T) {
	slow.Test(t)
	o := newOperator(t)
	o.run(original + " --allow-images revoked.example.com")
	o.run("kubectl patch " + installation.RuntimeConfig.Resource + ` default -p '{"spec": {"allowedImages": ["kept.example.com"]}}'`)
	o.fail(again + " --values '" + file(t, "settings: {runtime: {"+installation.InvalidSetting+": 1}}") + "'")
	o.run(again, "the last Helm operation failed", "kept.example.com", "!revoked.example.com", "is ready")
}
