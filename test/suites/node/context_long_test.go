//go:build node && long

package node

import (
	"net"
	"net/http"
	"net/url"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

const stackOnAContext = `name: shop
x-image: &image {image: IMAGE, init: true, stop_grace_period: 1s}
services:
  web:
    <<: *image
    command: [httpd, -f, -p, "8080", -h, /site]
    ports: ["8080"]
    volumes: ["./site:/site"]
    depends_on: [db]
  db:
    <<: *image
    command: [httpd, -f, -p, "8000", -h, /data]
    ports: ["8000"]
    volumes: ["data:/data"]
volumes: {data: {}}
`

// TestAStackOnAContext does what a team does on its rented server: it runs a compose project with file sync, opens a URL that requires
// sign-in, and restores a backup.
func TestAStackOnAContext(t *testing.T) {
	beginLong(t)
	backUpToS3(t) // Pods on a Context use the built-in store's public URL, which on a local platform is below localhost.
	p := newSyncedProject(t, "rented")
	registerServer(t, "rented")
	p.write(map[string]string{"compose.yaml": strings.ReplaceAll(stackOnAContext, "IMAGE", suite.Registry.Host()+"/local/busybox:1"), "site/page": "one"})
	p.run("up --on server --cpu 1 --memory 512Mi --storage 6Gi --expose web --access Owners --timeout 15m", "✓ web Running")
	a := &address{e: harness.Environment("rented", "shop")}
	a.awaitGate(t)
	at, err := url.Parse(a.e.Status.URL)
	must(t, err)
	if a.e.Status.Context.Name != "server" || at.Hostname() != "web.rented-shop.server.localhost" {
		t.Fatalf("the stack is on %s, at %s", a.e.Status.Context.Name, at)
	}

	t.Log("Only a signed-in owner sees the synced file.")
	visitor, page := harness.NewVisitor(net.JoinHostPort("127.0.0.1", at.Port())), a.e.Status.URL+"/page"
	visitor.Want(t, page, nil, http.StatusUnauthorized)
	owner := http.Header{"Steading-Token": {strings.TrimSpace(p.owner.Run(t, "token", "shop"))}}
	p.write(map[string]string{"site/page": "two"})
	p.run("sync")
	if got := visitor.Want(t, page, owner, http.StatusOK).Body; got != "two" {
		t.Errorf("after the sync, the page is %q", got)
	}

	t.Log("A restore brings back the data of a backup.")
	p.want("shop", "db", "echo saved >/data/row; touch /dev/shm/same", "")
	p.owner.Want(t, "backup shop --name before --timeout 10m", 0, "is complete")
	p.want("shop", "db", "echo damaged >/data/row; ls /dev/shm", "same") // The backup froze the container, and did not replace it.
	p.owner.Want(t, "restore shop --from before --timeout 10m", 0)
	suite.WaitFor(t, a.e, "ready after the restore", harness.Ready)
	p.want("shop", "web", "wget -qO- http://db:8000/row", "saved")
}

// registerServer registers the platform's own cluster as the tenant's Context "server", because no other cluster runs real containers. The
// Context has its own zone, and shares the platform's ingress.
func registerServer(t *testing.T, tenant string) {
	t.Helper()
	config := harness.Get(t, &suite, &runtimev1.ClusterProviderConfig{ObjectMeta: metav1.ObjectMeta{Name: names.DefaultProviderConfig}})
	admin, named := suite.Plane.Config(), metav1.ObjectMeta{Namespace: names.TenantNamespace(tenant), Name: "server"}
	server := &steading.Context{ObjectMeta: named, Spec: steading.ContextSpec{
		Server: admin.Host, CABundle: suite.Plane.CA(), Credentials: harness.BySecret(named.Name),
		Zone: "server.localhost", Ingress: &config.Spec.PlatformCluster.Exposure.Ingress,
	}}
	suite.Create(t, &corev1.Secret{ObjectMeta: named, Data: map[string][]byte{corev1.TLSCertKey: admin.CertData, corev1.TLSPrivateKeyKey: admin.KeyData}}, server)
	suite.WaitContext(t, server, "runs", func(c *steading.Context) bool { return c.Status.Phase == steading.ContextRunning })
}
