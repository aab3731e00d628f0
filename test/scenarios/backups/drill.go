package backups

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"filippo.io/age"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/local/platform"
	"github.com/steading-dev/steading/test/harness"
)

// testDrill simulates the loss of a control plane that has one environment on its own cluster and another on a context. It follows
// docs/operate/recovery.md on a new control plane, and then imports the tenant a second time under another name.
func testDrill(t *testing.T) {
	w := newWorldAlone(t, "drill")
	near := w.newEnvironment(t)
	far := w.onContext(t)
	export := NewExport("last", near)
	export.Spec.Environments = nil
	w.Run(t, export, backupv1.Complete)
	w.wantData(t, far, "far")
	w.write(t, far, "newer than the backup")
	uid := suite.CompositeUID(t, "drill", "dev")
	suite.WantUsage(t, uid, runtimev1.TransitionProvisioned)
	identity, err := age.GenerateX25519Identity()
	must(t, err)
	dir, program := t.TempDir(), harness.Compile(t, "../../../kubectl/cmd/kubectl-steading")
	must(t, os.WriteFile(dir+"/kit.key", []byte(identity.String()), 0o600))
	run := func(args string) {
		cmd := exec.Command(program, append(strings.Fields("bundles "+args), "--kubeconfig", suite.Plane.Kubeconfig())...)
		cmd.Dir = dir
		out, err := cmd.CombinedOutput()
		t.Logf("kubectl steading bundles %s\n%s", args, out)
		must(t, err)
	}
	run("list")
	run("kit by-hand.age --recipient " + identity.Recipient().String())
	run("--kit by-hand.age -i kit.key verify drill")
	must(t, os.WriteFile(dir+"/kit.age", w.scheduledKit(t, identity.Recipient().String()), 0o600))

	rebuild(t)
	w.playOn(t, suite.Admin, suite.Plane.Config())
	offerCharts(t)
	run("--kit kit.age -i kit.key verify drill")
	run("--kit kit.age -i kit.key recover")
	run("--kit kit.age -i kit.key recover")
	suite.WantUsage(t, uid, runtimev1.TransitionProvisioned)
	near, far = claim("drill", "dev", nil), claim("drill", "far", nil)
	w.Await(t, near, backupv1.Complete)
	w.wantData(t, near, "one")
	w.Await(t, far, backupv1.Complete, "nothing was restored")
	w.wantData(t, far, "newer than the backup")

	heir := world{w.Destination, &players{tenant: "heir", dir: t.TempDir()}}
	heir.playOn(t, suite.Admin, suite.Plane.Config())
	run("import-tenant drill --as-tenant heir --environment dev")
	imported := claim("heir", "dev", nil)
	heir.Await(t, imported, backupv1.Complete)
	heir.wantData(t, imported, "one")
}

// scheduledKit lets the provider write a recovery kit with its own permissions, and downloads the file from the bucket.
func (w world) scheduledKit(t *testing.T, recipient string) []byte {
	t.Helper()
	c := config()
	harness.Change(t, suite, c, func(c *backupv1.ClusterProviderConfig) {
		c.Spec.RecoveryKit = &backupv1.RecoveryKit{Recipients: []string{recipient}}
	})
	until(t, c, func() bool { return c.Status.RecoveryKit != nil && c.Status.RecoveryKit.Newest != "" })
	kit, err := os.ReadFile(filepath.Join(suite.Store.Objects, c.Spec.Destination.Prefix, c.Status.RecoveryKit.Newest))
	must(t, err)
	return kit
}

// rebuild stops the platform's providers, and gives the suite a new platform with the old edge cluster until the test ends.
func rebuild(t *testing.T) {
	t.Helper()
	old, providers := *suite, []string{platform.Provider, platform.BackupProvider}
	for _, name := range providers {
		must(t, old.Plane.Supervisor.Stop(name))
		t.Cleanup(func() { must(t, old.Plane.Supervisor.Resume(context.WithoutCancel(t.Context()), name)) })
	}
	p, err := platform.Start(t.Context(), platform.Options{Name: "rebuilt", Providers: providers})
	must(t, err)
	t.Cleanup(func() {
		*suite, p.Edge = old, nil
		must(t, p.Stop())
	})
	suite.Platform, p.Edge = p, old.Edge
	suite.Admin, err = harness.Client(p.Plane.Config())
	must(t, err)
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) { c.AllowedTargets = []string{old.Edge.Address() + "/32"} })
}
