package kubectl

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

func testOwnersAndOperatorsRunEnvironmentsOnBothClusters(t *testing.T) {
	owner, op := newTenant(t, "lives", steading.TenantSpec{PlatformCluster: steading.PlatformClusterAllowed}), operator(t)
	edge := suite.EdgeContext("lives", "edge", harness.BySecret("edge"))
	suite.Create(t, harness.TokenSecret("lives", "edge", suite.EdgeToken(t, "lives")), edge)
	suite.WaitContext(t, edge, "running", harness.ContextRunning)
	t.Run("Together", func(t *testing.T) {
		for name, tc := range map[string]struct {
			user harness.PluginUser
			on   string
			want []string
		}{
			"a": {owner, "edge", []string{"Context/edge ✓ Running", "The environment's pods are on another cluster"}},
			"b": {op, "platform", []string{"XEnvironment/b-", "Boundary/lives-b ✓", "Pod/lives-devops-", "of 512Mi"}},
		} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				tc.user.WantLife(t, "lives/"+name, "--image nginx:1.27 --on "+tc.on, tc.want...)
			})
		}
	})
	for _, user := range []harness.PluginUser{owner, op} {
		user.Want(t, "status lives", 0, "Tenant lives ✓ Ready", "2 of 10 8 unreserved", "lives/edge ✓ Running 1/5", "lives/a")
		user.Want(t, "status context edge -n tenant-lives", 0, "1 of 5 4 unreserved", "lives/a")
		user.Want(t, "__complete stop lives/", 0, "lives/a lives/b")
		user.Want(t, "__complete status -n tenant-l", 0, "tenant-lives")
	}
	owner.Want(t, "__complete why context/e", 0, "context/edge")
	op.Want(t, "create x --image nginx", 1, "write TENANT/x")
	op.Want(t, "create nobody/x --image nginx", 1, "no tenant nobody")
	stranger := suite.PluginUser(t, "stranger")
	stranger.Want(t, "status", 1, "you own no tenant")
	stranger.Want(t, "stop lives/a", 1, "Error from server (Forbidden)")
}

func testWhyLeadsToTheCause(t *testing.T) {
	suite.PlayFailures(t)
	owner, op := newTenant(t, "causes", steading.TenantSpec{DisplayName: "\x1b[2Jcauses"}), operator(t)
	owner.Want(t, "status", 0, "No environments yet")
	owner.Want(t, "status tenant/causes", 0, `Name \x1b[2Jcauses`)

	owner.Want(t, "create crash --version 0.0.1-crash --storage 3Gi", 1, "Deployed ✗ ContainerCrashing", "cannot read the settings", "kubectl steading logs causes/crash")
	op.Want(t, "why causes/crash", 0, "Release/causes-crash ✗", "✗ CrashLoopBackOff")
	op.Want(t, "status causes/crash", 0, "✗ Failed", "so far")
	owner.Want(t, "status crash --watch --timeout 1s", 1, "timed out after 1s")
	owner.Want(t, "stop crash", 0, "stopped")
	owner.Want(t, "start crash", 1, "cannot read the settings")

	owner.Want(t, "create huge --image nginx --cpu 17", 1, "Admitted ✗ OverEnvironmentCap", "by 1:", "spec.size.cpu")
	op.Want(t, "why causes/huge -o json", 0, `"kind": "Placement"`, `"reason": "OverEnvironmentCap"`)

	lost := suite.EdgeContext("causes", "lost", harness.BySecret("missing"))
	suite.Create(t, lost)
	suite.WaitContext(t, lost, "without credential", harness.ContextSays(steading.ReasonCredentialMissing, "missing"))
	owner.Want(t, "create far --image nginx --on lost", 1, "Context/lost ✗ CredentialMissing", "Cause there is no Secret")
	op.Want(t, "why context/causes/lost", 0, "Cluster/causes-lost ✗")

	pool := &steading.RunnerPool{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-causes", Name: "linux"}}
	applyAs(t, "test", pool, "RunnerPool", `{labels: [docker], jobNamespace: nowhere, maxRunners: 3, pod: {template: {spec: {containers: [{name: job, image: node}]}}},
  forgejo: {url: "`+suite.Edge.Config().Host+`", scope: {organization: causes}, tokenSecretRef: {name: missing}}}`)
	harness.Eventually(t, "the pool is broken", func(context.Context) error {
		if output := owner.Run(t, "why", "linux"); !strings.Contains(output, "QueueWatched") || !strings.Contains(output, "Cause") {
			return errors.New(output)
		}
		return nil
	})
	owner.Want(t, "status pool/linux", 0, "Queue 0 waiting", "0 of 3", "To do")
	op.Want(t, "status pool/causes/linux", 0, "Runner/causes-linux")
	owner.Want(t, "status", 0, "causes/linux ✗", "causes/huge ✗ Pending", "Find the cause: kubectl steading why context/causes/lost")

	wantWatchEndsWithDeletion(t, owner, harness.Environment("causes", "huge"))
}

func wantWatchEndsWithDeletion(t *testing.T, user harness.PluginUser, e *steading.Environment) {
	t.Helper()
	watch := user.Command(t.Context(), "status", e.Name, "--watch", "--timeout", harness.Within.String())
	pipe, err := watch.StderrPipe()
	if err := errors.Join(err, watch.Start()); err != nil {
		t.Fatal(err)
	}
	progress := bufio.NewReader(pipe)
	_, _ = progress.Peek(1)
	suite.Delete(t, e)
	said, _ := io.ReadAll(progress)
	if err := watch.Wait(); watch.ProcessState.ExitCode() != 1 || !strings.Contains(string(said), "is deleted") {
		t.Errorf("--watch ended with %v:\n%s", err, said)
	}
}

// applyAs applies a claim's spec with server-side apply, as the given field manager.
func applyAs(t *testing.T, manager string, claim client.Object, kind, spec string) {
	t.Helper()
	manifest := fmt.Appendf(nil, "apiVersion: steading.dev/v1alpha1\nkind: %s\nmetadata: {name: %s}\nspec: %s", kind, claim.GetName(), spec)
	if err := suite.Admin.Patch(t.Context(), claim, client.RawPatch(types.ApplyPatchType, manifest), client.FieldOwner(manager)); err != nil {
		t.Fatal(err)
	}
}

func testPlansAndDryRunsChangeNothing(t *testing.T) {
	owner := newTenant(t, "dry", steading.TenantSpec{Quota: steading.Quota{MaxEnvironments: new(int32(1)), Total: steading.MustResources("4", "8Gi", "20Gi")}})
	e := harness.Environment("dry", "shop")
	applyAs(t, "argocd-controller", e, "Environment", fmt.Sprintf(`{type: runtime, state: Running, runtime: {image: nginx}, size: {cpu: 3, memory: 4Gi, storage: 20Gi},
  components: [{name: db, chart: postgres, version: 0.1.0, values: {password: not-a-secret-at-all}}],
  hours: [{start: "0 %d * * *", durationSeconds: 60}]}`, (time.Now().UTC().Hour()+12)%24))
	owner.Want(t, "status shop --watch", 0, "- Stopped", "outside its hours")
	owner.Want(t, "start shop", 0, "Working hours and the idle timeout apply again", "started")
	owner.Want(t, "status shop", 0, "Component/db ✓ Running", "Pod/dry-db-", "component/db")
	generation := harness.Get(t, suite, e).Generation

	file := filepath.Join(t.TempDir(), "shop.yaml")
	if err := os.WriteFile(file, []byte(owner.Want(t, "stop shop --dry-run=client -o yaml", 0, "state: Stopped")), 0o600); err != nil {
		t.Fatal(err)
	}
	owner.Want(t, "plan --cpu 4 -f "+file, 0, "use 4 CPU", "namespace dry-shop")
	owner.Want(t, "plan shop --cpu 5 -o yaml", 1, "admitted: false", "OverTenantTotal")
	owner.Want(t, "plan second --image nginx", 1, "EnvironmentLimitReached")
	owner.Want(t, "plan a--b --image nginx", 1, "two hyphens")
	owner.Want(t, "plan shop --timeout 1ns", 1, "did not answer")
	owner.Want(t, "stop shop", 1, "Argo CD would undo", "+ state: Stopped")
	owner.Want(t, "stop shop --dry-run=server", 0, "stopped (server dry run)")
	owner.Want(t, "start shop", 0, "unchanged")
	owner.Want(t, "create second --image nginx --dry-run=server", 0, "created (server dry run)")
	owner.Want(t, "create second --image NGINX", 1, "(Invalid)", "lower case")
	harness.Eventually(t, "only the environment is left", func(ctx context.Context) error {
		all := &steading.EnvironmentList{}
		if err := suite.Admin.List(ctx, all, client.InNamespace(e.Namespace)); err != nil || len(all.Items) == 1 {
			return err
		}
		return fmt.Errorf("there are %d claims", len(all.Items))
	})
	if harness.Get(t, suite, e).Generation != generation {
		t.Errorf("the claim was changed to %+v", e.Spec)
	}
	owner.Want(t, "stop shop --force", 0, "stopped")
}
