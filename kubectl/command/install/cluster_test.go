package install

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage/driver"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes/fake"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/internal/client"
)

const (
	nodeList       = "/api/v1/nodes"
	classList      = "/apis/networking.k8s.io/v1/ingressclasses"
	gatewayList    = "/apis/gateway.networking.k8s.io/v1/gateways"
	serviceList    = "/api/v1/services"
	issuerList     = "/apis/cert-manager.io/v1/clusterissuers"
	storageList    = "/apis/storage.k8s.io/v1/storageclasses"
	tenantList     = "/apis/steading.dev/v1alpha1/namespaces/steading-system/tenants"
	secretList     = "/api/v1/namespaces/steading-system/secrets"
	backupConfigs  = "/apis/backup.steading.dev/v1alpha1/clusterproviderconfigs"
	whoami         = "/apis/authentication.k8s.io/v1/selfsubjectreviews"
	canI           = "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews"
	anyCrossplane  = "/apis/apps/v1/deployments"
	ourRelease     = "/api/v1/namespaces/crossplane-system/secrets?owner=helm,name=steading"
	itsCrossplane  = "/api/v1/namespaces/crossplane-system/secrets?owner=helm,name=crossplane"
	itsCertManager = "/api/v1/namespaces/cert-manager/secrets?owner=helm,name=cert-manager"
)

const readyTenant = "{metadata: {name: acme}, status: {conditions: [{type: Ready, status: 'True'}]}}"

// answers holds the responses of a read-only fake API server as YAML, keyed by path, or by path and label selector. test/suites/install uses a
// real cluster.
type answers map[string]string

// k3s holds the responses of a new single-node k3s cluster with 4 CPUs and 8 GB of memory.
var k3s = answers{
	"/version":  "gitVersion: v1.34.3+k3s1",
	whoami:      "status: {userInfo: {username: 'system:admin', groups: ['system:masters']}}",
	canI:        "status: {allowed: true}",
	nodeList:    "items: [{status: {allocatable: {cpu: 4, memory: 7937000Ki}}}]",
	classList:   "items: [{metadata: {name: traefik}, spec: {controller: traefik.io/ingress-controller}}]",
	serviceList: "items: [{metadata: {name: traefik}, status: {loadBalancer: {ingress: [{ip: 203.0.113.10}]}}}]",
	storageList: "items: [{metadata: {name: local-path, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}]",

	dnsRecord: "203.0.113.10",

	"/apis/apps/v1/daemonsets":                                    "items: []",
	"/apis/discovery.k8s.io/v1/namespaces/default/endpointslices": "items: [{ports: [{port: 6443}]}]",
	"/api/v1/namespaces/crossplane-system/secrets":                "items: []",
	"/api/v1/namespaces/cert-manager/secrets":                     "items: []",
}

func (a answers) with(more ...answers) answers {
	all := maps.Clone(a)
	for _, m := range more {
		maps.Copy(all, m)
	}
	return all
}

// serve starts the API server, and returns a client for it. line identifies the caller in failure messages.
func (a answers) serve(t *testing.T, line string) *client.Client {
	t.Helper()
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Query().Has("dryRun") {
			a.admit(t, w, r)
			return
		}
		if r.Method != http.MethodGet && !strings.HasSuffix(r.URL.Path, "reviews") {
			t.Errorf("%s: it writes %s %s", line, r.Method, r.URL.Path)
		}
		text, ok := a[r.URL.Path+"?"+r.URL.Query().Get("labelSelector")]
		if !ok {
			text, ok = a[r.URL.Path]
		}
		if !ok {
			w.WriteHeader(http.StatusNotFound)
			return
		}
		body, err := yaml.YAMLToJSON([]byte(text))
		if err != nil {
			t.Error(err)
		}
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write(body)
	}))
	server.EnableHTTP2 = true
	server.StartTLS()
	t.Cleanup(server.Close)
	return client.For(&rest.Config{Host: server.URL, TLSClientConfig: rest.TLSClientConfig{Insecure: true}}, "")
}

// run runs a command line as plugin version v0.9.0, and returns all its output followed by its error.
func (a answers) run(t *testing.T, line string) string {
	t.Helper()
	c := a.serve(t, line)
	install := &Install{Caller: c, Checks: Checks{Resolver: nameServer(t, a[dnsRecord]), Transport: loopbackOnly{}, Dial: dialLoopback}}
	root, out := &cobra.Command{Version: "v0.9.0", SilenceErrors: true, SilenceUsage: true}, &strings.Builder{}
	root.AddCommand(install.command(), UninstallCommand(c))
	root.SetIn(strings.NewReader(""))
	root.SetOut(out)
	root.SetErr(out)
	root.SetArgs(strings.Fields(line))
	if err := root.ExecuteContext(t.Context()); err != nil {
		out.WriteString("error: " + err.Error())
	}
	return out.String()
}

// dialLoopback connects only to servers on this machine.
func dialLoopback(ctx context.Context, network, address string) (net.Conn, error) {
	if !strings.HasPrefix(address, "127.0.0.1:") {
		return nil, errors.New("no route to " + address)
	}
	return new(net.Dialer).DialContext(ctx, network, address)
}

// want checks that the output of a command line contains each phrase, or does not contain it if the phrase starts with "!". Consecutive
// spaces count as one.
func (a answers) want(t *testing.T, line string, phrases ...string) {
	t.Helper()
	wantPhrases(t, line, a.run(t, line), phrases...)
}

func wantPhrases(t *testing.T, line, out string, phrases ...string) {
	t.Helper()
	for _, phrase := range phrases {
		phrase, absent := strings.CutPrefix(phrase, "!")
		if strings.Contains(strings.Join(strings.Fields(out), " "), phrase) == absent {
			t.Errorf("%s: having %q is not %t:\n%s", line, phrase, !absent, out)
		}
	}
}

// A revision is a revision of a Helm release.
type revision struct {
	version, values string
	status          release.Status
	brought, tested bool
}

// list returns a Secret list that contains the revision's release Secret, as Helm's own code encodes it.
func (r revision) list(t *testing.T) string {
	t.Helper()
	record := &release.Release{Name: "r", Version: 1, Info: &release.Info{Status: release.StatusDeployed}, Chart: &chart.Chart{Metadata: &chart.Metadata{Version: r.version}}}
	if r.status != "" {
		record.Info.Status = r.status
	}
	if r.brought {
		record.Labels = map[string]string{labelPartOf: partOf}
	}
	must(t, yaml.Unmarshal([]byte(r.values), &record.Config))
	store := fake.NewClientset().CoreV1().Secrets("n")
	must(t, driver.NewSecrets(store).Create("sh.helm.release.v1.r.v1", record))
	all, err := store.List(t.Context(), metav1.ListOptions{})
	must(t, err)
	if r.tested {
		all.Items[0].Annotations = map[string]string{annotationTested: "true"}
	}
	text, err := json.Marshal(all)
	must(t, err)
	return string(text)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
