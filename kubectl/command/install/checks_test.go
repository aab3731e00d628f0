package install

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/registry"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/command/install/helm"
)

const (
	refused = "error: the installation would not succeed, so nothing was changed"
	// asks is part of the error that install prints without a terminal, once its preflight checks have passed.
	asks = "pass --yes to continue"
)

func TestTheZoneIsCheckedBeforeAnyChange(t *testing.T) {
	const private = "items: [{metadata: {name: traefik}, status: {loadBalancer: {ingress: [{ip: 172.31.5.9}]}}}]"
	issuer := func(server string) string {
		return "items: [{metadata: {name: theirs}, spec: {acme: {server: '" + server + "', solvers: [{http01: {}}]}}}]"
	}
	for name, tc := range map[string]struct {
		cluster answers
		flags   string
		want    []string
	}{
		"A correct record": {nil, "", []string{"!error", "!Warning"}},
		"No record":        {answers{dnsRecord: ""}, "", []string{refused, "no DNS record *.dev.example.com", "point it at 203.0.113.10", "--zone 203-0-113-10.sslip.io", "--skip-check dns"}},
		"Skipped":          {answers{dnsRecord: ""}, "--skip-check dns", []string{"!error", "!Warning"}},
		"A cloud server without a record": {
			answers{dnsRecord: "", serviceList: private}, "",
			[]string{refused, "must point to a public IP address", "the public IP address that forwards to 172.31.5.9", "!172-31-5-9"},
		},
		"A cloud server with its public address": {answers{serviceList: private}, "", []string{"!error", "!Warning"}},
		"A private address":                      {answers{dnsRecord: "172.31.5.9", serviceList: private}, "", []string{refused, "Let's Encrypt cannot reach", "--https wildcard"}},
		"A VPN's address":                        {answers{dnsRecord: "100.101.5.9"}, "", []string{refused, "Let's Encrypt cannot reach"}},
		"Loopback at nip.io":                     {answers{dnsRecord: "127.0.0.1"}, "--zone 127-0-0-1.nip.io", []string{refused, "Let's Encrypt cannot reach"}},
		"The cluster's issuer is Let's Encrypt":  {answers{dnsRecord: "10.0.0.7", issuerList: issuer(letsEncrypt)}, "", []string{refused, "Let's Encrypt cannot reach"}},
		"A company's ACME server":                {answers{dnsRecord: "172.31.5.9", serviceList: private, issuerList: issuer("https://ca.example.com")}, "", []string{"!error", "!public"}},
		"A LAN with a wildcard certificate":      {answers{dnsRecord: "172.31.5.9", serviceList: private}, "--https wildcard", []string{"!error", "!public IP"}},
		"Another server's address":               {answers{dnsRecord: "198.51.100.4"}, "", []string{"Warning: *.dev.example.com resolves to 198.51.100.4", "!error"}},
		"A failing DNS server":                   {answers{dnsRecord: serverFailure}, "", []string{"Warning: cannot resolve", "!error"}},
		"Dots at sslip.io":                       {nil, "--zone 203.0.113.10.sslip.io", []string{refused, "--zone 203-0-113-10.sslip.io"}},
		"Dots at nip.io":                         {nil, "--zone dev.203.0.113.10.nip.io", []string{refused, "--zone dev.203-0-113-10.nip.io"}},
		"Dashes":                                 {nil, "--zone 203-0-113-10.sslip.io", []string{"!error"}},
		"Localhost needs no record":              {answers{dnsRecord: ""}, "--zone dev.localhost", []string{"!error"}},
		"A misspelt check":                       {nil, "--skip-check dsn", []string{"error: ", "takes images, dns, storage, pods"}},
	} {
		t.Run(name, func(t *testing.T) { k3s.with(tc.cluster).want(t, first+" --dry-run "+tc.flags, tc.want...) })
	}
}

// newEKS is a cluster with a default StorageClass whose driver is not installed.
var newEKS = answers{
	storageList: "items: [{metadata: {name: gp2, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}, provisioner: kubernetes.io/aws-ebs}]",

	"/apis/storage.k8s.io/v1/csidrivers": "items: []",
	"/apis/storage.k8s.io/v1/csinodes":   "items: []",
}

func TestFailedChecksAreReportedTogether(t *testing.T) {
	at := k3s.with(newEKS, answers{dnsRecord: ""})
	at.want(t, first+" --dry-run", refused, "no DNS record", "aws-ebs-csi-driver", "--skip-check dns,storage")
	at.want(t, first+" --dry-run --skip-check dns,storage", "!error")
}

func TestFailedChecksAreWarningsOnlyOnAWorkingPlatform(t *testing.T) {
	at, values := installed(t).with(newEKS, answers{dnsRecord: ""}), k3s.values(t, first)
	failed := at.with(answers{ourRelease: revision{version: "0.9.0", values: values, status: release.StatusFailed}.list(t)})
	settings := answers{"/apis/runtime.steading.dev/v1alpha1/clusterproviderconfigs": "items: [{spec: {runtimeChart: {version: 0.4.0}}}]"}

	at.want(t, "install --dry-run --version 0.9.5", "Warning: there is no DNS record", "Warning: the default class gp2", "!error")
	failed.with(settings).want(t, "install --dry-run", "Warning: there is no DNS record", "!error")
	failed.want(t, "install --dry-run", refused)
}

// A testRegistry serves all artifacts of the chart in the source tree. Reading a private artifact requires the password.
type testRegistry struct {
	host string
	refs []string
}

const registryPassword = "read-only-token"

func newRegistry(t *testing.T, isPrivate func(path string) bool, without ...string) testRegistry {
	t.Helper()
	store := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, password, _ := r.BasicAuth(); password != registryPassword && (r.URL.Path == "/v2/" || isPrivate(r.URL.Path)) {
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		store.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	steading, err := loader.LoadDir("../../../cluster/install")
	must(t, err)
	runtimeChart, err := chartutil.LoadChartfile("../../../package/charts/runtime/Chart.yaml")
	must(t, err)
	r := testRegistry{host: server.Listener.Addr().String()}
	for tag, repositories := range map[string][]string{
		steading.AppVersion(): append([]string{"configuration-steading", "setup", "devops"}, processes...),
		runtimeChart.Version:  {"charts/runtime", "agent", "gate", "unit"},
		"1.0.0":               {"components/postgres"},
	} {
		for _, repository := range repositories {
			if slices.Contains(without, repository) {
				continue
			}
			ref, err := name.ParseReference(r.host + "/you/" + repository + ":" + tag)
			must(t, err)
			must(t, remote.Write(ref, empty.Image, remote.WithAuth(&authn.Basic{Username: "you", Password: registryPassword})))
			r.refs = append(r.refs, strings.TrimSuffix(ref.String(), ":1.0.0"))
		}
	}
	return r
}

func (r testRegistry) config(password string) string {
	return fmt.Sprintf(`{"auths": {%q: {"username": "you", "password": %q}, "other.example.com": {"username": "you", "password": "other"}}}`, r.host, password)
}

// install returns an install command line for the registry, and puts a fake helm on the PATH. The fake prints the manifests that Helm's
// library renders for that command line.
func (r testRegistry) install(t *testing.T, flags string) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("the fake helm is a shell script")
	}
	line := first + " --plain-http --registry " + r.host + "/you " + flags
	given, err := chartutil.ReadValues([]byte(k3s.values(t, line)))
	must(t, err)
	c, err := loader.LoadDir("../../../cluster/install")
	must(t, err)
	all, err := chartutil.ToRenderValues(c, given, chartutil.ReleaseOptions{Name: "steading"}, nil)
	must(t, err)
	files, err := engine.Render(c, all)
	must(t, err)
	var manifests strings.Builder
	for path, text := range files {
		if strings.HasSuffix(path, ".yaml") {
			manifests.WriteString("---\n# Source: " + path + "\n" + text + "\n")
		}
	}
	dir := t.TempDir()
	script := "#!/bin/sh\ntest \"$1\" = template || exit 1\ntest \"$2\" != steading || exec /bin/cat '" + file(t, manifests.String()) + "'\n"
	must(t, os.WriteFile(filepath.Join(dir, "helm"), []byte(script), 0o700))
	t.Setenv("PATH", dir)
	return line
}

func TestEveryPrivateArtifactIsListed(t *testing.T) {
	r := newRegistry(t, func(string) bool { return true })
	// Give the user valid docker credentials. The check must still notice that the cluster has none.
	home := t.TempDir()
	must(t, os.WriteFile(filepath.Join(home, "config.json"), []byte(r.config(registryPassword)), 0o600))
	t.Setenv("DOCKER_CONFIG", home)
	line := r.install(t, "")
	k3s.want(t, line, append(r.refs, refused, "make them public", "--registry-config FILE", "--skip-check images")...)
	k3s.want(t, line+" --skip-check images", asks)
	installed(t).want(t, line, "Warning: the registry denies", asks)
}

func TestMissingArtifactsAreListed(t *testing.T) {
	public := func(string) bool { return false }
	k3s.want(t, newRegistry(t, public).install(t, ""), asks, "!Warning")
	k3s.want(t, newRegistry(t, public, "unit").install(t, ""), refused, "does not have these artifacts", "/you/unit:", "!/you/agent")
	k3s.want(t, newRegistry(t, public, "components/postgres").install(t, ""), "Warning: the registry does not have", asks)
	k3s.want(t, testRegistry{host: "registry.example.com"}.install(t, ""), "Warning: this computer gets no usable response from registry.example.com", asks)
}

func TestOneFlagSetsUpAPrivateRegistry(t *testing.T) {
	r := newRegistry(t, func(path string) bool {
		return !slices.Contains([]string{"agent", "devops", "gate", "unit"}, strings.Split(path, "/")[3])
	})
	line := r.install(t, "--registry-config "+file(t, r.config(registryPassword)))
	k3s.want(t, line, "3. Create the Secret steading-registry in crossplane-system 4. Install steading", ", and create the Secret steading-registry 5.", asks, "!Warning")
	k3s.want(t, line+" --print values", "pullSecrets: - steading-registry", "pullSecretRef: name: steading-registry", "!"+registryPassword)
	k3s.want(t, line+" --registry-config "+file(t, r.config("expired")), refused, "/you/provider-runtime:", "!/you/agent")
	k3s.want(t, line+" --registry-config "+file(t, `{"credsStore": "desktop"}`), "error: ", "has no credential for "+r.host)

	// Pull Secrets that an operator has created manually also satisfy the check.
	secret := "data: {.dockerconfigjson: " + base64.StdEncoding.EncodeToString([]byte(r.config(registryPassword))) + "}"
	byHand := r.install(t, "-f "+file(t, "{packages: {pullSecrets: [mine]}, settings: {runtime: {pullSecretRef: {name: mine}}}}"))
	k3s.with(answers{"/api/v1/namespaces/crossplane-system/secrets/mine": secret, secretList + "/mine": secret}).want(t, byHand, asks, "!Warning")

	closed := newRegistry(t, func(string) bool { return true })
	k3s.want(t, closed.install(t, "--registry-config "+file(t, closed.config(registryPassword))), refused, "credential on the nodes", "/you/agent:", "!/you/setup")
}

func TestThePlatformsOwnPodsPullAPrivateGateImage(t *testing.T) {
	r := newRegistry(t, func(path string) bool { return strings.HasPrefix(path, "/v2/you/gate/") })
	k3s.want(t, r.install(t, ""), refused, "--registry-config FILE: "+r.host+"/you/gate:", "!credential on the nodes")
	k3s.want(t, r.install(t, "--registry-config "+file(t, r.config(registryPassword))), asks, "Warning: clusters that tenants register", "/you/gate:")
}

func TestThePullSecretIsCreatedWhileHelmRuns(t *testing.T) {
	var hasNamespace atomic.Bool
	rejected, created := make(chan struct{}, 100), make(chan struct{})
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !hasNamespace.Load() || r.URL.Path != secretList {
			w.WriteHeader(http.StatusNotFound)
			rejected <- struct{}{}
			return
		}
		close(created)
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte("{}"))
	}))
	defer server.Close()
	o := &Install{Caller: client.For(&rest.Config{Host: server.URL}, ""), Source: Source{credential: []byte("{}")}, progress: &progress{out: io.Discard}}
	run := func(helm func() error) error {
		return o.withLoginPullSecret(step{do: func(context.Context) error { return helm() }}).do(t.Context())
	}
	if err := run(func() error { return io.ErrUnexpectedEOF }); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("after a failure of Helm: %v", err)
	}
	must(t, run(func() error {
		<-rejected
		hasNamespace.Store(true)
		<-created
		return nil
	}))
}

func TestAnUpgradeFromAPrivateRegistryAsksForTheCredentialAgain(t *testing.T) {
	t.Setenv("PATH", t.TempDir()) // With an empty PATH, helm is not found.
	values := k3s.values(t, first+" --registry-config "+file(t, testRegistry{host: "ghcr.io"}.config("secret")))
	installed(t).with(answers{ourRelease: revision{version: "0.4.0", values: values}.list(t)}).want(t, "install", "Pass --registry-config FILE again")
	installed(t).want(t, "install --version 0.9.5", "cannot use the chart", "!--registry-config")
}

func TestThePullSecretHasNoOtherLogin(t *testing.T) {
	s := &Source{RegistryConfig: file(t, testRegistry{host: "ghcr.io"}.config("secret"))}
	must(t, s.useCredential(&values{}, "ghcr.io/you"))
	if want := `{"auths":{"ghcr.io":{"auth":"` + base64.StdEncoding.EncodeToString([]byte("you:secret")) + `"}}}`; string(s.credential) != want {
		t.Errorf("got %s, want %s", s.credential, want)
	}
}

func TestDockerHubCredentialsAreStoredUnderTheHostThatCrossplaneMatches(t *testing.T) {
	s := &Source{RegistryConfig: file(t, testRegistry{host: "https://index.docker.io/v1/"}.config("secret"))}
	must(t, s.useCredential(&values{}, "docker.io/you"))
	if want := `{"auths":{"index.docker.io":`; !strings.HasPrefix(string(s.credential), want) {
		t.Errorf("got %s, want the prefix %s", s.credential, want)
	}
}

func TestCrossplaneFromTheOperatorsOwnChartIsNotUpgradedFromThePublicOne(t *testing.T) {
	for own, want := range map[string]string{"": crossplaneChart.Version, "true": "2.4.0"} {
		last := helm.Revision{Status: "deployed", Version: "2.4.0", Values: []byte("{}"), Secret: metav1.ObjectMeta{Labels: map[string]string{labelOwnChart: own}}}
		r, err := (&Source{}).crossplane(t.Context(), helm.CLI{}, &cluster{crossplane: last})
		if err != nil || r.Chart.Version != want {
			t.Errorf("with %s=%q, got version %s and error %v, want %s", labelOwnChart, own, r.Chart.Version, err, want)
		}
	}
}

func TestAllComponentsAreChecked(t *testing.T) {
	folders, err := os.ReadDir("../../../package/charts/components")
	must(t, err)
	var want []string
	for _, f := range folders {
		want = append(want, f.Name())
	}
	if diff := cmp.Diff(want, components); diff != "" {
		t.Errorf("-published, +checked:\n%s", diff)
	}
}

func TestSecretThatExistsByNowIsNotReportedAsMissing(t *testing.T) {
	const namespace = "/api/v1/namespaces/n/"
	waiting := answers{namespace + "pods": `items: [{metadata: {namespace: "n", name: p}, status: {containerStatuses: [{state: {waiting: {message: 'secret "s" not found'}}}]}}]`}
	for want, at := range []answers{waiting.with(answers{namespace + "secrets/s": "{}"}), waiting} {
		if lines := (follower{Caller: at.serve(t, "follow")}).newLines(t.Context(), []string{"n"}, map[string]bool{}); len(lines) != want {
			t.Errorf("got %q, want %d lines", lines, want)
		}
	}
}

func TestPullErrorsAndPendingVolumesAreReportedOnce(t *testing.T) {
	const namespace = "/api/v1/namespaces/n/"
	news := func(age time.Duration, event string) string {
		f := follower{Caller: answers{
			namespace + "pods": "items: [{metadata: {name: p}, status: {phase: Pending, containerStatuses: [{state: {waiting: {message: pull access denied}}}]}}]",
			namespace + "persistentvolumeclaims": "items: [{metadata: {name: home, creationTimestamp: '" + time.Now().Add(-age).Format(time.RFC3339) +
				"'}, status: {phase: Pending}}]",
			namespace + "events": "items: [" + event + "]",
		}.serve(t, "follow")}
		shown := map[string]bool{}
		lines := f.newLines(t.Context(), []string{"n"}, shown)
		if again := f.newLines(t.Context(), []string{"n"}, shown); len(again) > 0 {
			t.Errorf("repeated: %q", again)
		}
		return strings.Join(lines, "\n")
	}
	const (
		pull    = "pod p cannot start: pull access denied"
		waiting = "{type: Normal, reason: ExternalProvisioning, message: Waiting for the provisioner.}"
	)
	for want, got := range map[string]string{
		pull: news(-time.Hour, waiting),
		pull + "\nvolume home is not provisioned: Waiting for the provisioner. Check the driver of its StorageClass": news(slowVolume, waiting),
		pull + "\nvolume home is not provisioned: no IAM role. Check the driver of its StorageClass":                 news(0, "{type: Warning, message: no IAM role}"),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestCrossplaneRunsOnLinux(t *testing.T) {
	const selectors = `"nodeSelector":{"kubernetes.io/os":"linux"}`
	windows := []corev1.Node{{ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{corev1.LabelOSStable: "windows"}}}}
	existing := func(version, ownChart string) helm.Revision {
		labels := map[string]string{labelOwnChart: ownChart}
		return helm.Revision{Status: "deployed", Version: version, Values: []byte(`{"replicas":2}`), Secret: metav1.ObjectMeta{Name: "r", Labels: labels}}
	}
	for name, tc := range map[string]struct {
		at   cluster
		want int
	}{
		"New":                  {cluster{}, 2},
		"Upgraded":             {cluster{crossplane: existing("2.4.0", "")}, 2},
		"Current":              {cluster{crossplane: existing(crossplaneChart.Version, "")}, 0},
		"CurrentWithWindows":   {cluster{crossplane: existing(crossplaneChart.Version, ""), nodes: windows}, 2},
		"OwnChartIsNotFetched": {cluster{crossplane: existing("2.4.0", "true"), nodes: windows}, 0},
	} {
		r, err := (&Source{}).crossplane(t.Context(), helm.CLI{}, &tc.at)
		must(t, err)
		if strings.Count(string(r.Values), selectors) != tc.want || tc.at.crossplane.Exists() != strings.Contains(string(r.Values), `"replicas":2`) {
			t.Errorf("%s: got %s, want %d node selectors and the installed values", name, r.Values, tc.want)
		}
	}
}
