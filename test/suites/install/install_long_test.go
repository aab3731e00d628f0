//go:build node && long

package install

import (
	"context"
	"testing"

	batchv1 "k8s.io/api/batch/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/test/harness"
)

const install = "kubectl steading install --yes --zone " + zone + " --tenant acme"

func TestInstallAndUninstallOnAnEmptyCluster(t *testing.T) {
	c := newCluster(t)
	c.startTraefik(t)

	t.Log("A first run is killed while Helm waits for the packages.")
	killed, _ := c.command(t, "exec "+install+c.flags)
	must(t, killed.Start())
	harness.Eventually(t, "the chart's hook runs", func(ctx context.Context) error {
		return c.Admin.Get(ctx, client.ObjectKey{Namespace: names.CrossplaneNamespace, Name: "steading-setup"}, &batchv1.Job{})
	})
	must(t, killed.Process.Kill())
	_ = killed.Wait() // Ignore the error: the process was killed.

	c.run(t, install+c.flags, "1. Create the Secret backup-keys", "2. Install steading", "unfinished Helm operation",
		"blocks a packet", "responds, and requires sign-in", "kubectl steading invite")
	c.wantNoWrite(t)
	c.wantALink(t, "Exposed", "http")
	c.wantUninstall(t)
}

func TestCertificatesAreIssuedWithHTTP01(t *testing.T) {
	c := newCluster(t)
	c.startWithCertificates(t)
	c.run(t, install+c.flags, "✓ https://mcp.", "✓ https://login."+zone)
	c.wantALink(t, "CertificateReady", "https")
	c.wantUninstall(t)
}

// wantNoWrite runs install again, with and without its flags, and expects it to change nothing.
func (c *cluster) wantNoWrite(t *testing.T) {
	t.Helper()
	const written = `kubectl get secrets -n crossplane-system -l owner=helm -o jsonpath='{.items[*].metadata.resourceVersion}'
		kubectl get tenants -A -o jsonpath=' {.items[*].metadata.generation}'`
	before := c.run(t, written)
	c.run(t, install+c.flags, "Nothing was changed")
	c.run(t, "kubectl steading install", "Nothing was changed")
	if after := c.run(t, written); after != before {
		t.Errorf("the releases and tenants were at %s, and are at %s", before, after)
	}
}

// asAda is a script prefix that switches to the shell of a developer who has no kubeconfig yet.
const asAda = "export HOME=$PWD/ada; unset KUBECONFIG; mkdir -p ada/shop; cd ada/shop; "

// wantALink follows the quick start. It expects the environment's URL to have the given scheme once the environment has the given
// condition.
func (c *cluster) wantALink(t *testing.T, condition, scheme string) {
	t.Helper()
	c.run(t, "kubectl steading invite ada@example.com --tenant acme >invitation")
	c.run(t, asAda+`kubectl steading login "$(cat ../../invitation)"
timeout 300 sh -c 'until kubectl auth can-i create environments; do sleep 1; done'`)
	c.run(t, asAda+`cat >compose.yaml <<EOF
services:
  web:
    image: $HOST/local/busybox:1
    command: [sh, -c, 'echo hello >/tmp/index.html; exec httpd -f -p 8080 -h /tmp']
    ports: ["8080:8080"]
EOF
kubectl steading up --expose web`)
	c.run(t, asAda+`kubectl wait environments --all --for=condition=`+condition+` --timeout=5m
url=$(kubectl get environments -o jsonpath='{.items[0].status.url}')
curl --silent --show-error --fail --retry 100 --retry-delay 2 --retry-all-errors --header "Steading-Token: $(kubectl steading token)" "$url"
curl --silent --output /dev/null --write-out 'a stranger gets %{http_code} at %{url}' "$url"`, "hello", "a stranger gets 401 at "+scheme+"://web.")
}

func (c *cluster) wantUninstall(t *testing.T) {
	t.Helper()
	c.run(t, "! kubectl steading uninstall --yes", "nothing was changed", "kubectl steading delete acme/")
	c.run(t, asAda+"kubectl steading down --volumes")
	c.run(t, "kubectl steading uninstall --yes | tee uninstalled", "Uninstall Crossplane", "Steading is uninstalled")
	c.run(t, "grep 'kubectl patch' uninstalled | sh", "patched") // Delete the object store's volume.
	harness.WantNothingOfOurs(t, c.Plane.Config(), "acme-", "tenant-")
	c.run(t, "kubectl steading uninstall", "not installed")
}
