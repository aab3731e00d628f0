package contexts

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

func TestEndpoint(t *testing.T) {
	const tunnel, public, platform = "https://127.0.0.1:6443", "https://203.0.113.7:6443", "https://platform.example.com"
	registered := steading.ContextSpec{Server: public, CABundle: []byte("ca")}
	for name, tc := range map[string]struct {
		spec                           steading.ContextSpec
		host, ca, flag, platform, want string
	}{
		"FromKubeconfig":  {host: public, ca: "ca", platform: platform, want: public + " <nil>"},
		"Loopback":        {host: tunnel, ca: "ca", platform: platform, want: "--server"},
		"Tunnel":          {host: tunnel, ca: "ca", flag: public, platform: platform, want: public + " <nil>"},
		"LocalPlatform":   {host: tunnel, ca: "ca", platform: "https://localhost:1", want: tunnel + " <nil>"},
		"NoCA":            {host: public, platform: platform, want: "no CA certificate"},
		"KeepsTheServer":  {spec: registered, host: tunnel, ca: "ca", platform: platform, want: public + " <nil>"},
		"RotatedCA":       {spec: registered, host: public, ca: "new", platform: platform, want: public + " <nil>"},
		"RebuiltInTunnel": {spec: registered, host: tunnel, ca: "other", platform: platform, want: "--server"},
		"RebuiltInPlace":  {spec: registered, host: tunnel, ca: "other", flag: public, platform: platform, want: public + " <nil>"},
		"AnotherCluster": {
			spec: registered, host: "https://it's.test", ca: "other", platform: platform,
			want: `kubectl patch -n tenant-acme context.steading.dev/lab --type merge -p '{"spec": {"server": "https://it\u0027s.test"}}'`,
		},
	} {
		config := &rest.Config{Host: tc.host, TLSClientConfig: rest.TLSClientConfig{CAData: []byte(tc.ca)}}
		claim := &steading.Context{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "lab"}, Spec: tc.spec}
		err := (&Add{Server: tc.flag}).setEndpoint(claim, config, tc.platform)
		if got := fmt.Sprint(claim.Spec.Server, " ", err); !strings.Contains(got, tc.want) || err == nil && string(claim.Spec.CABundle) != tc.ca {
			t.Errorf("%s: got %q and the CA %q, want %q", name, got, claim.Spec.CABundle, tc.want)
		}
	}
}

// A fakeAPI serves as both the platform and a cluster with Traefik, each at its own URL. It records the writes that are not dry runs.
type fakeAPI struct {
	// context is the stored Context, or "". refused is the tenant's resource whose creation fails with status.
	context, refused string
	status           int
	// ownCluster gives both clusters the same UIDs. asOwner forbids reading the platform's namespaces.
	ownCluster, asOwner bool

	platformHost   string
	mu             sync.Mutex
	writes, bodies string
}

func (a *fakeAPI) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	a.mu.Lock()
	defer a.mu.Unlock()
	last, response := path.Base(r.URL.Path), "{}"
	switch {
	case last == "selfsubjectaccessreviews":
		response = `{"status": {"allowed": true}}`
	case strings.HasSuffix(r.URL.Path, "/tenant-acme/"+a.refused):
		w.WriteHeader(a.status)
	case r.URL.Query().Has("dryRun"):
	case r.Method != http.MethodGet:
		body, _ := io.ReadAll(r.Body)
		a.writes += last + " "
		a.bodies += string(body)
	case last == "namespaces" && a.asOwner && r.Host == a.platformHost:
		w.WriteHeader(http.StatusForbidden)
	case (last == "namespaces" || last == "resourcequotas") && a.ownCluster:
		response = `{"items": [{"metadata": {"uid": "platform"}}]}`
	case last == "namespaces" || last == "resourcequotas":
		response = fmt.Sprintf(`{"items": [{"metadata": {"uid": %q}}]}`, r.Host)
	case last == "lab" && a.context == "":
		w.WriteHeader(http.StatusNotFound)
	case last == "lab":
		response = a.context
	case last == "ingressclasses":
		response = `{"items": [{"metadata": {"name": "traefik"}}]}`
	case last == "services":
		response = `{"items": [{"metadata": {"name": "traefik"}, "status": {"loadBalancer": {"ingress": [{"ip": "203.0.113.7"}]}}}]}`
	case last == "steading-context-acme-lab":
		response = `{"data": {"token": "dG9rZW4="}}`
	}
	_, _ = io.WriteString(w, response)
}

// serve starts a server, and returns its kubeconfig file, its host and its CA.
func (a *fakeAPI) serve(t *testing.T) (file, host string, ca []byte) {
	t.Helper()
	server := httptest.NewTLSServer(a)
	t.Cleanup(server.Close)
	file = filepath.Join(t.TempDir(), "kubeconfig")
	ca = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	if err := clientcmd.WriteToFile(api.Config{
		CurrentContext: "lab", Contexts: map[string]*api.Context{"lab": {Cluster: "lab"}},
		Clusters: map[string]*api.Cluster{"lab": {Server: server.URL, CertificateAuthorityData: ca}},
	}, file); err != nil {
		t.Fatal(err)
	}
	return file, server.Listener.Addr().String(), ca
}

func (a *fakeAPI) add(t *testing.T, flags string) string {
	t.Helper()
	platform, host, _ := a.serve(t)
	file, _, ca := a.serve(t)
	a.platformHost = host
	a.context = strings.ReplaceAll(a.context, "$CA", base64.StdEncoding.EncodeToString(ca))
	var out strings.Builder
	cmd := addCommand(client.WithKubeconfig(platform))
	cmd.SetArgs(append(strings.Fields("acme/lab --yes --wait=false --server https://lab.test "+flags), "--from-kubeconfig", file))
	cmd.SetOut(&out)
	cmd.SetErr(&out)
	_ = cmd.ExecuteContext(t.Context()) // The output has the error.
	return out.String()
}

func TestAdd(t *testing.T) {
	const (
		account = "serviceaccounts clusterrolebindings secrets "
		stored  = `{"metadata": {"namespace": "tenant-acme", "name": "lab"}, "spec": {"server": "https://lab.test", "maxEnvironments": 3, "credentials": %s}}`
	)
	for name, tc := range map[string]struct {
		api                          *fakeAPI
		flags, prints, writes, sends string
	}{
		"New": {
			api: &fakeAPI{}, flags: "--zone apps.example.com --wildcard-certificate", prints: "lab created", writes: account + "secrets contexts ",
			sends: `{"addresses":["203.0.113.7"],"className":"traefik","wildcardRecord":true,"wildcardCertificate":true}`,
		},
		"Repeated": {
			api:   &fakeAPI{context: fmt.Sprintf(stored, `{"secretRef": {"name": "old"}}`), refused: "secrets", status: http.StatusConflict},
			flags: "-o yaml", prints: "maxEnvironments: 3", writes: account + "old lab ", sends: `"tls.key":null,"token":"dG9rZW4="`,
		},
		"NewAsOwner":         {api: &fakeAPI{asOwner: true}, prints: "lab created", writes: account + "secrets contexts "},
		"Platform":           {api: &fakeAPI{ownCluster: true}, prints: "selects the platform's own cluster"},
		"PlatformAsOwner":    {api: &fakeAPI{ownCluster: true, asOwner: true}, prints: "selects the platform's own cluster"},
		"MovedToThePlatform": {api: &fakeAPI{ownCluster: true, context: fmt.Sprintf(stored, `{"secretRef": {"name": "old"}}`)}, prints: "selects the platform's own cluster"},
		"AlreadyThePlatform": {
			api:    &fakeAPI{ownCluster: true, context: fmt.Sprintf(stored, `{"secretRef": {"name": "old"}}, "caBundle": "$CA"`)},
			prints: "Warning: this Context registers the platform's own cluster", writes: account + "secrets lab ",
		},
		"DryRun":              {api: &fakeAPI{}, flags: "--dry-run=server -o yaml", prints: "name: context-lab"},
		"NotAnOwner":          {api: &fakeAPI{refused: "contexts", status: http.StatusForbidden}, prints: "Error:"},
		"UnrelatedSecret":     {api: &fakeAPI{refused: "secrets", status: http.StatusConflict}, prints: "context-lab already exists"},
		"EncryptedCredential": {api: &fakeAPI{context: fmt.Sprintf(stored, `{"age": "x"}`)}, prints: "edit its manifest"},
	} {
		out := tc.api.add(t, tc.flags)
		if !strings.Contains(out, tc.prints) || tc.api.writes != tc.writes || !strings.Contains(tc.api.bodies, tc.sends) {
			t.Errorf("%s: the writes are %q with %s, want %q with %s, and %q in:\n%s", name, tc.api.writes, tc.api.bodies, tc.writes, tc.sends, tc.prints, out)
		}
	}
}
