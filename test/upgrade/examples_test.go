//go:build node

package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"os/exec"
	"path/filepath"
	"strconv"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// examples is the scenario of the release's example claims. The other scenarios also use the examples' tenants, acme and globex. The
// operator keeps the URLs of acme public, as the changelog describes, and lets those of globex close.
type examples struct{}

func (examples) create(t *testing.T, _ version) {
	_, err := suite.ApplyClaims(t.Context(), filepath.Join(oldTree, "cluster/examples"), 2*harness.Within)
	must(t, err)
	harness.Change(t, &suite, awaitTenant(t, "acme"), func(x *steading.Tenant) { x.Spec = harness.PublicByDefault(x.Spec) })
}

func (e examples) check(t *testing.T, installed version) {
	e.create(t, installed)
	if installed.tree == oldTree {
		return
	}
	hello := suite.WaitFor(t, harness.Environment("globex", "hello"), "requires sign-in", func(e *steading.Environment) bool {
		return harness.Ready(e) && e.Status.URL != "" && e.Status.Access == steading.AccessTeam
	})
	await(t, hello.Status.URL, nil, http.StatusUnauthorized)
}

// change expects Helm's history to continue from the release's last revision.
func (examples) change(t *testing.T, _ version) {
	web, dev := harness.Environment("globex", "web"), harness.Environment("acme", "dev")
	awaitWeb, awaitDB := nextRevision(t, suite.Admin, "globex-web", "globex-devops"), nextRevision(t, suite.EdgeClient(t), "acme-dev", "acme-db")
	harness.Change(t, &suite, web, func(e *steading.Environment) { e.Spec.Version = "1.4.3" })
	harness.Change(t, &suite, dev, func(e *steading.Environment) {
		e.Spec.Components[0].Values = &apiextensionsv1.JSON{Raw: []byte(`{"database": "other"}`)}
	})
	suite.WaitFor(t, web, "ready at 1.4.3", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.DeployedVersion == "1.4.3" })
	awaitWeb()
	awaitDB()
}

// nextRevision returns a function that waits until Helm has deployed the revision after the one that is deployed now.
func nextRevision(t *testing.T, c client.Client, namespace, release string) (wait func()) {
	t.Helper()
	deployed := list(t, c, &corev1.SecretList{}, client.InNamespace(namespace), client.MatchingLabels{"owner": "helm", "name": release, "status": "deployed"}).Items
	if len(deployed) != 1 {
		t.Fatalf("%s has %d deployed revisions", release, len(deployed))
	}
	number, err := strconv.Atoi(deployed[0].Labels["version"])
	must(t, err)
	next := client.ObjectKey{Namespace: namespace, Name: fmt.Sprintf("sh.helm.release.v1.%s.v%d", release, number+1)}
	return func() {
		harness.Eventually(t, next.Name+" is deployed", func(ctx context.Context) error {
			s := &corev1.Secret{}
			err := c.Get(ctx, next, s)
			if err == nil && s.Labels["status"] != "deployed" {
				return fmt.Errorf("it is %s", s.Labels["status"])
			}
			return err
		})
	}
}

// awaitTenant waits for one of the examples' tenants.
func awaitTenant(t *testing.T, name string) *steading.Tenant {
	t.Helper()
	tenant := harness.Tenant(name, steading.TenantSpec{})
	harness.Eventually(t, "tenant "+name+" is ready", func(ctx context.Context) error { return phaseIs(ctx, tenant, steading.TenantReady) })
	return tenant
}

func phaseIs(ctx context.Context, tenant *steading.Tenant, want steading.TenantPhase) error {
	if err := suite.Reload(ctx, tenant); err != nil {
		return err
	}
	if tenant.Status.Phase != want {
		return fmt.Errorf("phase %s, conditions %+v", tenant.Status.Phase, tenant.Status.Conditions)
	}
	return nil
}

// create creates objects that stay until Steading is uninstalled. It retries, because a new tenant's quota rejects claims until its usage
// has been computed.
func create(t *testing.T, objects ...client.Object) {
	t.Helper()
	for _, o := range objects {
		harness.Eventually(t, "create "+o.GetName(), func(ctx context.Context) error { return suite.Admin.Create(ctx, o) })
	}
}

// shell runs a script in a Deployment of one of globex's environments, and returns its output.
func shell(t *testing.T, environment, deployment, script string, args ...string) string {
	t.Helper()
	line := []string{"--kubeconfig", suite.Plane.Kubeconfig(), "-n", "globex-" + environment, "exec", "deployment/" + deployment, "--", "sh", "-ec", script}
	cmd := exec.CommandContext(t.Context(), suite.Kubectl(), append(line, args...)...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	must(t, err)
	return string(out)
}

// runtime is the Deployment of the runtime in each of globex's environments.
const runtime = "globex-devops"
