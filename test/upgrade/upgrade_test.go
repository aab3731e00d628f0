//go:build node

package upgrade

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/fakes/forgejo"
	"github.com/steading-dev/steading/test/harness"
)

// probe is the environment that each version makes and deletes to show that it works.
const probe = "probe"

var rollback = flag.Bool("rollback", false, "also go back to the release, and upgrade again")

// A step installs a version.
type step struct {
	name string
	to   *build.Artifacts
}

// TestUpgrade: what the release made goes on under this version. No container is restarted, no chart redeployed, no grant changed
// and no usage recorded. In the end this version changes and deletes it all.
func TestUpgrade(t *testing.T) {
	applyExamples(t)
	f := startForge(t)
	longJob := f.queue(t, "sleep: 1h")
	registerSealedContext(t)
	deploy(t, "far")
	own := deployOwnImages(t)
	f.wait(t, longJob, forgejo.StatusRunning)
	runner := f.runnerOf(t, longJob)
	before := settled(t, runner)
	before.wantKinds(t, "Environment", "Grant", "UsageEvent", "Container", "Volume", "Revision", "RunnerInstance", "RunnerPod")

	release := suite.Published()
	steps := []step{{"Upgrade", published(t)}}
	if *rollback {
		steps = append(steps, step{"Back", release}, step{"Again", published(t)})
	}
	for _, step := range steps {
		t.Run(step.name, func(t *testing.T) {
			install(t, step.to)
			// Both providers get work. The probe needs the release's Ledger and its sealed credential.
			job := f.queue(t, "log: [hello]")
			e := deploy(t, probe)
			suite.Delete(t, e)
			suite.WantGone(t, e)
			f.wait(t, job, forgejo.StatusSuccess)

			applyExamples(t)
			f.wait(t, longJob, forgejo.StatusRunning)
			if diff := cmp.Diff(before, settled(t, runner)); diff != "" {
				t.Errorf("-under the release, +now:\n%s", diff)
			}
		})
	}

	t.Run("Change", changeReleases)
	t.Run("Start", func(t *testing.T) { own.wantFilesAfterAStart(t, published(t).Chart.Tags[0]) })
	must(t, f.Cancel(longJob))
	t.Run("Delete", deleteTenants)
}

// applyExamples applies the release's example claims, as they were written, and waits until all are ready.
func applyExamples(t *testing.T) {
	t.Helper()
	_, err := suite.ApplyClaims(t.Context(), filepath.Join(oldTree, "cluster/examples"), 2*harness.Within)
	must(t, err)
}

// registerSealedContext registers the edge with a token that the release's own command has sealed.
func registerSealedContext(t *testing.T) {
	t.Helper()
	ca := filepath.Join(t.TempDir(), "ca.crt")
	must(t, os.WriteFile(ca, suite.Edge.CA(), 0o600))
	seal := exec.CommandContext(t.Context(), "go", "run", "-trimpath", "./providers/runtime/cmd/seal", "--tenant=acme", "--context=sealed",
		"--server="+suite.Edge.Config().Host, "--ca="+ca, "--recipient="+suite.AgeIdentity(t).Recipient().String())
	seal.Dir, seal.Stdin, seal.Stderr = oldTree, strings.NewReader(suite.EdgeToken(t, "sealed")), t.Output()
	ciphertext, err := seal.Output()
	must(t, err)
	c := suite.EdgeContext("acme", "sealed", steading.ContextCredentials{Age: string(ciphertext)})
	suite.Create(t, c)
	suite.WaitContext(t, c, "running", harness.ContextRunning)
}

// deploy an environment to the sealed context.
func deploy(t *testing.T, name string) *steading.Environment {
	t.Helper()
	e := harness.Environment("acme", name)
	e.Spec.ContextRef = &steading.ContextReference{Name: "sealed"}
	suite.Create(t, e)
	return suite.WaitFor(t, e, "ready", harness.Ready)
}

// changeReleases expects Helm's history and the usage events to go on where the release left them.
func changeReleases(t *testing.T) {
	web, dev, far := harness.Environment("globex", "web"), harness.Environment("acme", "dev"), harness.Environment("acme", "far")
	harness.Change(t, &suite, web, func(e *steading.Environment) { e.Spec.Version = "1.4.3" })
	harness.Change(t, &suite, far, func(e *steading.Environment) { e.Spec.State = steading.StateStopped })
	harness.Change(t, &suite, dev, func(e *steading.Environment) {
		e.Spec.Components[0].Values = &apiextensionsv1.JSON{Raw: []byte(`{"database": "other"}`)}
	})
	suite.WaitFor(t, web, "ready at 1.4.3", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.DeployedVersion == "1.4.3" })
	wantSecondRevision(t, suite.Admin, "globex-web", "globex-devops")
	wantSecondRevision(t, suite.EdgeClient(t), "acme-dev", "acme-db")
	suite.WaitFor(t, far, "stopped", harness.Ready)
	suite.WantUsage(t, suite.CompositeUID(t, "acme", "far"), runtimev1.TransitionProvisioned, runtimev1.TransitionStopped)
}

func wantSecondRevision(t *testing.T, c client.Client, namespace, release string) {
	t.Helper()
	harness.Eventually(t, "revision 2 of "+release+" is deployed", func(ctx context.Context) error {
		s := &corev1.Secret{}
		err := c.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "sh.helm.release.v1." + release + ".v2"}, s)
		if err == nil && s.Labels["status"] != "deployed" {
			return fmt.Errorf("it is %s", s.Labels["status"])
		}
		return err
	})
}

// deleteTenants expects this version to take off the release's finalizers, and to find all that the release made.
func deleteTenants(t *testing.T) {
	web, dev := suite.CompositeUID(t, "globex", "web"), suite.CompositeUID(t, "acme", "dev")
	tenants := list(t, suite.Admin, &steading.TenantList{}).Items
	for _, tenant := range tenants {
		harness.Change(t, &suite, &tenant, func(x *steading.Tenant) { x.Spec.DeletionPolicy = steading.DeletionDelete })
	}
	harness.Eventually(t, "the deletion policy has reached the provider", func(context.Context) error {
		for _, h := range list(t, suite.Admin, &runtimev1.HomeList{}).Items {
			if policy := h.Spec.ForProvider.Settings.DeletionPolicy; policy != steading.DeletionDelete {
				return fmt.Errorf("%s has %s", h.Name, policy)
			}
		}
		return nil
	})
	for _, tenant := range tenants {
		suite.Delete(t, &tenant)
	}
	for _, tenant := range tenants {
		suite.WantGone(t, &tenant)
	}
	harness.WantNothingOwned(t, suite.Plane.Config(), web)
	harness.WantNothingOwned(t, suite.Edge.Config(), dev)
}
