//go:build node && long

package node

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/fakes/forgejo"
	"github.com/steading-dev/steading/test/fakes/githost"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/scenarios/backups"
)

// sleeper is a chart with one idle pod. Its parameter is the image.
const sleeper = `apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }} }
spec:
  selector: {matchLabels: {app: sleeper}}
  template:
    metadata: {labels: {app: sleeper}}
    spec:
      terminationGracePeriodSeconds: 0
      containers: [{name: sleeper, image: %q, command: [sleep, 1d], resources: {limits: {cpu: 100m, memory: 64Mi}, requests: {cpu: 5m}}}]
`

// silentURLs respond after a long silence: through a plain connection, a tunnel and an inspected connection.
const silentURLs = "http://web.allowed.test/silent https://web.allowed.test/silent https://api.models.test/silent"

// A sandbox is an environment with an allowlist, next to a simulated internet.
type sandbox struct {
	*steading.Environment
	internet *internet
	owner    harness.PluginUser
	busybox  string
}

// TestAllowlists runs real clients behind an allowlist, which kube-network-policies enforces. The node has no route to the real internet.
// The simulated internet's network is not public, so each listed host names it in the field "at".
func TestAllowlists(t *testing.T) { //nolint:tparallel // It changes the settings of the platform, which all tests share.
	beginLong(t)
	image := pushClients(t)
	s := &sandbox{internet: startInternet(t), busybox: suite.Registry.Host() + "/local/busybox:1"}
	ca := serveHosts(t, s.internet)
	s.internet.forward(22, startSSH(t))
	harness.PushChart(t, suite.Registry.Host()+"/sandbox/sleeper", "sleeper", "1.0.0", fmt.Sprintf(sleeper, s.busybox))
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		c.Outbound = steading.Outbound{CABundle: ca}
		c.Components = append([]runtimev1.ComponentRepository{{Prefix: suite.Registry.Host() + "/sandbox"}}, c.Components...)
	})
	sideBySide(t, map[string]func(*testing.T){
		"an environment": func(t *testing.T) { s.testEnvironment(t, image) },
		"tenants": func(t *testing.T) {
			t.Run("jobs are restricted", s.testRunners)
			t.Run("a tenant requires it", s.testTenant)
			t.Run("a tenant's cluster", s.testContext)
			t.Run("a request wakes it", testWakingBehindAProxy)
		},
	})
}

func (s *sandbox) testEnvironment(t *testing.T, image string) {
	s.create(t, image)
	s.want(t, "for url in "+silentURLs+"; do curl -sS $url >>/tmp/silent 2>&1 & done; echo started", "started")
	t.Run("clients reach the listed hosts", s.testClients)
	t.Run("package managers work with the presets", s.testPresets)
	t.Run("everything else is refused", s.testRefusals)
	t.Run("credentials stay outside", s.testCredentials)
	t.Run("silent connections stay open", s.testSilence)
	t.Run("the list changes without a restart", s.testEditing)
	t.Run("backups reach the bucket", s.testBackups)
	t.Run("without enforcement it does not start", s.testEnforcement)

	suite.Delete(t, s.Environment)
	suite.WantGone(t, s.Environment)
	harness.Eventually(t, "the proxy is gone", func(ctx context.Context) error {
		secrets := &corev1.SecretList{}
		if err := suite.Admin.List(ctx, secrets, proxyOf(s.Environment)...); err != nil || len(secrets.Items) == 0 {
			return err
		}
		return fmt.Errorf("Secret %s exists", secrets.Items[0].Name)
	})
}

func onInternet(name string, ports ...int32) steading.AllowedHost {
	return steading.AllowedHost{Name: name, Ports: ports, At: []string{internetNetwork}}
}

func allowing(hosts ...steading.AllowedHost) *steading.Network {
	return &steading.Network{Isolated: true, Egress: &steading.Egress{Hosts: hosts}}
}

func proxyOf(e *steading.Environment) []client.ListOption {
	tenant, _ := names.TenantOf(e.Namespace)
	return []client.ListOption{client.InNamespace(names.EgressNamespace), client.MatchingLabels{names.LabelTenant: tenant, names.LabelEnvironment: e.Name}}
}

func (s *sandbox) create(t *testing.T, image string) {
	suite.NewTenant(t, "boxed", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "boxed"}}})
	e := small("boxed", "dev", &steading.Runtime{Image: image, Command: []string{"sleep", "1d"}})
	e.Spec.Size = steading.MustResources("2", "1536Mi", "5Gi")
	models := onInternet("api.models.test")
	models.Credential = &steading.HostCredential{SecretKeyRef: steading.SecretKeyReference{Name: "keys", Key: "model"}, Header: "x-api-key", Env: "MODEL_KEY"}
	e.Spec.Network = allowing(onInternet("*.allowed.test"), onInternet("git.forge.test", 443, 22), models, steading.AllowedHost{Name: "private.later.test"})
	e.Spec.Repository = &steading.Repository{URL: "https://git.forge.test/shop", SecretRef: &steading.LocalSecretReference{Name: "keys"}}
	e.Spec.Services = []steading.Service{{
		Name: "api", Image: s.busybox, Ports: []int32{8080}, Command: []string{"sh", "-c", "cd /tmp && echo neighbour >index.html && exec httpd -f -p 8080"},
	}, {
		Name: "after", Image: s.busybox, Command: []string{"sleep", "1d"}, Links: steading.Links{DependsOn: []steading.Dependency{{Service: "api"}}},
	}}
	e.Spec.Components = []steading.Component{{Name: "sleeper", Chart: "sleeper", Version: "1.0.0"}}
	suite.Create(t, s.keys(map[string]string{"password": githost.Token, "model": "secret-1"}), e)
	s.Environment, s.owner = suite.WaitFor(t, e, "ready", harness.Ready), suite.PluginUser(t, "boxed")
}

func (*sandbox) keys(data map[string]string) *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-boxed", Name: "keys"}, StringData: data}
}

// wantIn expects a script in a workload to print a text. It tries a few times, because kube-network-policies drops queued packets whenever
// a pod is created or deleted.
func wantIn(t *testing.T, namespace, workload, script, want string) {
	t.Helper()
	var out []byte
	for range 3 {
		in := &steading.Environment{Status: steading.EnvironmentStatus{Namespace: namespace}}
		out, _ = kubectlIn(t, in, "exec", workload, "--", "sh", "-c", "exec 2>&1; "+script).Output()
		if strings.Contains(string(out), want) {
			return
		}
	}
	t.Errorf("%s: got %q, want %q", script, out, want)
}

func (s *sandbox) want(t *testing.T, script, want string) {
	t.Helper()
	wantIn(t, s.Status.Namespace, deployment(s.Environment), script, want)
}

func (s *sandbox) testClients(t *testing.T) {
	const page = "https://web.allowed.test/"
	for script, want := range map[string]string{
		"env | grep -ci _proxy":                       "0",
		"curl -sS http://web.allowed.test/":           "web.allowed.test",
		"curl -sS " + page:                            "web.allowed.test",
		"curl -sS http://api:8080/":                   "neighbour",
		"cd $STEADING_REPOSITORY; git pull; cat page": "Already up to date.\ncloned",
		"ssh-keyscan -t ed25519 git.forge.test":       "git.forge.test ssh-ed25519",
		`python3 -c "from urllib.request import *; print(urlopen('` + page + `').read())"`: "web.allowed.test",
		`node -e "fetch('` + page + `').then(r => r.text()).then(console.log)"`:            "web.allowed.test",
		"$JAVA_HOME/bin/java -Xshare:off -cp $JAVA_HOME Fetch " + page:                     "web.allowed.test",
		"musl-fetch web.allowed.test 80":                                                   "\r\n\r\nweb.allowed.test",
		"musl-fetch api 8080":                                                              "neighbour",
		// The server name decides, whichever address of the proxy the client uses.
		"curl -sS --connect-to ::other.allowed.test: " + page: "web.allowed.test",
	} {
		s.want(t, script, want)
	}
	for _, workload := range []string{names.ServiceWorkload("boxed", "api"), "boxed-sleeper"} {
		wantIn(t, s.Status.Namespace, "deployment/"+workload, "wget -qO- http://web.allowed.test/", "web.allowed.test")
		wantIn(t, s.Status.Namespace, "deployment/"+workload, "wget -qO- http://web.unlisted.test/", "bad address")
	}
	s.owner.Want(t, "run boxed/dev api -- wget -qO- http://web.allowed.test/", 0, "web.allowed.test")
}

// testPresets allows the simulated internet's network for a while, because a preset has no field "at". Names still resolve only to the proxy.
func (s *sandbox) testPresets(t *testing.T) {
	set := func(presets []steading.EgressPreset, allow ...steading.Destination) {
		harness.Change(t, &suite, s.Environment, func(e *steading.Environment) {
			e.Spec.Network.Egress.Presets = presets
			e.Spec.Network.Allow = allow
		})
	}
	const resolves = "nslookup -type=a pypi.org. >/dev/null; echo $?"
	set([]steading.EgressPreset{"github", "go", "npm", "pypi"}, steading.Destination{CIDR: internetNetwork})
	wantOutput(t, s.Environment, resolves, "0")
	for script, want := range map[string]string{
		"git clone -q https://git:" + githost.Token + "@github.com/shop clone; cat clone/page; rm -rf clone":      "cloned",
		"node $NPM install --no-audit --no-update-notifier left":                                                  "added 1 package",
		"python3 $(echo /usr/share/python-wheels/pip-*)/pip download --disable-pip-version-check left":            "Successfully downloaded left",
		"GOPATH=/tmp/go GOSUMDB=off GOPROXY=https://proxy.golang.org go mod download -json left.test/left@v1.0.0": `"Sum": "h1:`,
	} {
		s.want(t, "cd /tmp; "+script, want)
	}
	set(nil)
	wantOutput(t, s.Environment, resolves, "1")
}

func (s *sandbox) testSilence(t *testing.T) {
	wantOutput(t, s.Environment, `sed 's/[.]test/&\n/g; s/ with the key 1//' /tmp/silent | sort`, "api.models.test web.allowed.test web.allowed.test")
}

func (s *sandbox) testRefusals(t *testing.T) {
	clusterDNS := harness.Get(t, &suite, &corev1.Service{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: "kube-dns"}})
	for script, want := range map[string]string{
		"curl -sS -m 1 https://web.unlisted.test/":                                               "Could not resolve host",
		"nslookup -type=txt data.unlisted.test":                                                  "NXDOMAIN",
		"curl -sS -m 3 http://" + internetHost:                                                   "timed out",
		"timeout 3 nslookup data.unlisted.test " + internetHost + " || echo failed":              "failed",
		"timeout 3 nslookup data.unlisted.test " + clusterDNS.Spec.ClusterIP + " || echo failed": "failed",
		"ssh-keyscan -T 3 web.allowed.test || echo failed":                                       "failed",
		"curl -sS --connect-to ::web.allowed.test: https://web.unlisted.test/":                   "access denied",
		"curl -sSk https://$(awk '/nameserver/ {print $2}' /etc/resolv.conf)/":                   "access denied",
		"curl -sS -H 'Host: web.unlisted.test' http://web.allowed.test/":                         "is not in the allowlist",
		"musl-fetch web.unlisted.test 80":                                                        "Name does not resolve",
		"curl -sS -6 https://web.allowed.test/ || echo failed":                                   "failed",
		// NET_RAW is capability 13.
		"echo raw=$((0x$(awk '/CapBnd/ {print $2}' /proc/self/status) >> 13 & 1))": "raw=0",
		"curl -sS http://private.later.test/":                                      "PrivateAddress",
	} {
		s.want(t, script, want)
	}
	if s.internet.wasQueried("unlisted") || !s.internet.wasQueried("web.allowed.test") {
		t.Error("the name server has received an unlisted name, or no listed name")
	}

	services := &corev1.ServiceList{}
	must(t, suite.Admin.List(t.Context(), services, proxyOf(s.Environment)...))
	suite.Create(t, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "unboxed"}})
	stranger := pod("unboxed", "probe", pushProgram(t, "probe", "probe", "1").Pinned())
	probe(t, stranger, []string{"open=" + internetHost + ":80"}, []string{"closed=" + net.JoinHostPort(services.Items[0].Spec.ClusterIP, "80")})

	suite.WaitFor(t, s.Environment, "reports the refusals", func(e *steading.Environment) bool {
		return slices.ContainsFunc(e.Status.Egress.Refusals, func(r steading.RefusedHost) bool { return r.Reason == steading.RefusedPrivateAddress })
	})
	if out := s.owner.Want(t, "network dev", 0, "private.later.test:80", "network boxed/dev --allow-host", "web.unlisted.test"); strings.Contains(out, "svc") {
		t.Error("the refusals include names from the search list")
	}
	s.owner.Want(t, "status dev", 0, "Allowed hosts", "Refused")
}

func (s *sandbox) testCredentials(t *testing.T) {
	const call = `curl -sS -H "x-api-key: $MODEL_KEY" https://api.models.test/`
	s.want(t, call, "api.models.test with the key 1")
	s.want(t, `python3 -c "from urllib.request import *; print(urlopen('https://api.models.test/').read())"`, "with the key 1")
	s.want(t, `node -e "fetch('https://api.models.test/').then(r => r.text()).then(console.log)"`, "with the key 1")
	s.want(t, "curl -sS http://api.models.test/; echo .", "api.models.test.")
	s.want(t, "echo $MODEL_KEY; (env; cat /.steading/git/*) | grep -c -e secret-1 -e "+githost.Token, "added-by-the-egress-proxy\n")
	all, err := kubectlIn(t, s.Environment, "get", "secrets,configmaps,pods", "-o", decodedObjects).Output()
	if err != nil || strings.Contains(string(all), "secret-1") || strings.Contains(string(all), githost.Token) {
		t.Errorf("the namespace contains a credential, or cannot be read: %v", err)
	}
	before := s.pods(t)
	harness.Change(t, &suite, s.keys(nil), func(keys *corev1.Secret) { keys.Data["model"] = []byte("secret-2") })
	wantOutput(t, s.Environment, call, "api.models.test with the key 2")
	s.wantPods(t, before)
}

// pods returns the names of the environment's pods and of its proxy's.
func (s *sandbox) pods(t *testing.T) (all []string) {
	t.Helper()
	for _, of := range [][]client.ListOption{{client.InNamespace(s.Status.Namespace)}, proxyOf(s.Environment)} {
		l := &corev1.PodList{}
		must(t, suite.Admin.List(t.Context(), l, of...))
		for _, p := range l.Items {
			all = append(all, p.Name)
		}
	}
	return all
}

func (s *sandbox) wantPods(t *testing.T, before []string) {
	t.Helper()
	if now := s.pods(t); !slices.Equal(now, before) {
		t.Errorf("the pods were %v, and are %v", before, now)
	}
}

func (s *sandbox) testEditing(t *testing.T) {
	before := s.pods(t)
	harness.Change(t, &suite, s.Environment, func(e *steading.Environment) {
		e.Spec.Network.Egress.Hosts = append(e.Spec.Network.Egress.Hosts, onInternet("web.later.test", 443))
	})
	began := time.Now()
	s.owner.Want(t, "network dev --allow-host web.later.test:22", 0, "configured")
	t.Logf("the change took %s", time.Since(began))
	s.want(t, "curl -sS https://web.later.test/", "web.later.test")

	s.want(t, "(sleep 1d | (nc web.later.test 22; echo closed) >/tmp/session) >/dev/null 2>&1 & until test -s /tmp/session; do sleep 1; done; cat /tmp/session", "SSH-2.0")
	s.owner.Want(t, "network dev --remove-host web.later.test", 0, "configured")
	s.want(t, "sleep 1; cat /tmp/session", "closed")
	s.want(t, "curl -sS https://web.later.test/", "Could not resolve host")

	s.owner.Want(t, "network dev --egress-mode Audit", 0, "configured")
	s.want(t, "nslookup -type=a audited.later.test.; curl -sS http://"+names.EgressReportHost, `"host":"audited.later.test"`)
	s.owner.Want(t, "network dev --egress-mode Enforce", 0, "configured")
	s.wantPods(t, before)

	suite.Delete(t, &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: names.EgressNamespace, Name: before[len(before)-1]}})
	harness.Eventually(t, "the proxy is replaced", func(context.Context) error {
		if now := s.pods(t); slices.Contains(now, before[len(before)-1]) {
			return fmt.Errorf("the pods are %v", now)
		}
		return nil
	})
	wantOutput(t, s.Environment, "curl -sS -m 5 https://api.models.test/", "api.models.test with the key 2")
}

func (s *sandbox) testBackups(t *testing.T) {
	d := backups.Started(t, &suite)
	s.want(t, "echo saved >~/notes; cat ~/notes", "saved")
	d.Run(t, backups.NewExport("built-in", s.Environment), backupv1.Complete)
	d.AwaitResumed(t, s.Environment)

	server := backUpToS3(t)
	d.Run(t, backups.NewExport("by-address", s.Environment), backupv1.Complete)
	d.AwaitResumed(t, s.Environment)

	s.internet.forward(9000, strings.TrimPrefix(server.Endpoint, "http://"))
	setDestination(t, func(d *backupv1.Destination) { d.UnitEndpoint = "http://s3.store.test:9000" })
	stop(t, s.Environment)
	s.wantProxyReplicas(t, 0)
	export := backups.NewExport("by-name", s.Environment)
	d.Run(t, export, backupv1.Complete)
	s.wantProxyReplicas(t, 0)

	clone := backups.ClaimOf(t, export)
	clone.Name, clone.Spec.State = "clone", steading.StateRunning // The backup has the claim of a stopped environment.
	d.Run(t, clone, backupv1.Complete)
	suite.WaitFor(t, clone, "ready", harness.Ready)
	wantIn(t, "boxed-clone", deployment(clone), "cat ~/notes; curl -sS http://s3.store.test:9000/", "saved\ncurl: (6) Could not resolve host")
	suite.Delete(t, clone)
}

func testWakingBehindAProxy(t *testing.T) {
	a := newAddress(t, func(e *steading.Environment) {
		behindTheLogin(e)
		e.Spec.Network = allowing(onInternet("web.allowed.test"))
	})
	a.visit(t)
	a.wakes(t)
	wantIn(t, "link-shop", deployment(a.e), "wget -qO- http://web.allowed.test/; echo; wget -qO- http://unlisted.test/", "web.allowed.test\nwget: bad address")
}

func (s *sandbox) wantProxyReplicas(t *testing.T, replicas int32) {
	t.Helper()
	harness.Eventually(t, fmt.Sprint("the proxy has ", replicas, " pods"), func(ctx context.Context) error {
		l := &appsv1.DeploymentList{}
		if err := suite.Admin.List(ctx, l, proxyOf(s.Environment)...); err != nil || len(l.Items) == 1 && l.Items[0].Status.Replicas == replicas {
			return err
		}
		return fmt.Errorf("the Deployments are %+v", l.Items)
	})
}

// testEnforcement simulates a network plugin without NetworkPolicies through a policy that allows everything.
func (s *sandbox) testEnforcement(t *testing.T) {
	stop(t, s.Environment)
	open := &networkingv1.NetworkPolicy{ObjectMeta: metav1.ObjectMeta{Namespace: s.Status.Namespace, Name: "open"}, Spec: networkingv1.NetworkPolicySpec{
		PolicyTypes: []networkingv1.PolicyType{networkingv1.PolicyTypeEgress}, Egress: []networkingv1.NetworkPolicyEgressRule{{}},
	}}
	suite.Create(t, open)
	harness.Change(t, &suite, s.Environment, func(e *steading.Environment) { e.Spec.State = steading.StateRunning })
	suite.WaitFor(t, s.Environment, "fails", messageHas("the allowlist of hosts cannot be enforced"))
	pods := &corev1.PodList{}
	must(t, suite.Admin.List(t.Context(), pods, client.InNamespace(s.Status.Namespace)))
	for _, p := range pods.Items {
		if p.Status.Phase != corev1.PodPending {
			t.Errorf("pod %s is %s", p.Name, p.Status.Phase)
		}
	}
	suite.Delete(t, open)
	suite.WaitFor(t, s.Environment, "ready", harness.Ready)
	s.want(t, "curl -sS http://api:8080/ https://web.allowed.test/", "neighbour\nweb.allowed.test")
	stop(t, s.Environment)
}

func (s *sandbox) testTenant(t *testing.T) {
	tenant := suite.NewTenant(t, "ruled", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "ruled"}}, Docker: steading.DockerAllowed})
	e := small("ruled", "dev", &steading.Runtime{Image: s.busybox, Command: []string{"sleep", "1d"}})
	suite.Create(t, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	const fetch = "wget -qO- http://web.allowed.test/ http://web.later.test/ 2>&1"
	wantOutput(t, e, fetch, "web.allowed.testweb.later.test")

	harness.Change(t, &suite, tenant, func(tenant *steading.Tenant) {
		tenant.Spec.Network = &steading.TenantNetwork{Default: *allowing(onInternet("*.allowed.test")), Required: true, Limit: &steading.NetworkLimit{}}
	})
	suite.WaitFor(t, e, "restricted", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.Egress != nil })
	wantOutput(t, e, fetch, "web.allowed.testwget: bad address 'web.later.test'")
	owner := suite.PluginUser(t, "ruled")
	owner.Want(t, "network dev --allow-host web.later.test", 1, "DestinationDenied", "host web.later.test")
	owner.Want(t, "network dev --remove-host web.later.test,*.allowed.test", 0)
	wantOutput(t, e, fetch, "wget: bad address 'web.allowed.test'")
	owner.Want(t, "create docker --docker --image "+s.busybox, 1, "CannotRestrict")

	harness.Change(t, &suite, tenant, func(tenant *steading.Tenant) { tenant.Spec.Network = nil })
	harness.Change(t, &suite, e, func(e *steading.Environment) { e.Spec.Network = nil })
	suite.WaitFor(t, e, "unrestricted", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.Egress == nil })
	wantOutput(t, e, fetch, "web.allowed.testweb.later.test")
	suite.Delete(t, e)
	suite.Delete(t, harness.Environment("ruled", "docker"))
}

// testContext checks the objects on a tenant's cluster. That cluster's node is simulated, so no packets are sent.
func (*sandbox) testContext(t *testing.T) {
	suite.NewTenant(t, "afar", steading.TenantSpec{})
	e, cluster := harness.Environment("afar", "dev"), suite.EdgeContext("afar", "edge", harness.BySecret("edge"))
	e.Spec.ContextRef, e.Spec.Network = &steading.ContextReference{Name: "edge"}, allowing(onInternet("*.allowed.test"))
	suite.Create(t, harness.TokenSecret("afar", "edge", suite.EdgeToken(t, "afar")), cluster, e)
	suite.WaitFor(t, e, "ready", harness.Ready)
	proxies := &appsv1.DeploymentList{}
	if err := suite.EdgeClient(t).List(t.Context(), proxies, proxyOf(e)...); err != nil || len(proxies.Items) != 1 {
		t.Errorf("the cluster has %d proxies: %v", len(proxies.Items), err)
	}
}

func (s *sandbox) testRunners(t *testing.T) {
	w := newRunners(t, "guarded", burst{jobs: 1, max: 1})
	harness.Change(t, &suite, harness.Tenant("guarded", steading.TenantSpec{}), func(tenant *steading.Tenant) {
		tenant.Spec.Network = &steading.TenantNetwork{Default: *allowing(onInternet("*.allowed.test")), Required: true}
	})
	harness.Eventually(t, "the tenant's rules are published", func(context.Context) error {
		if harness.Get(t, &suite, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "tenant-guarded"}}).Annotations[names.AnnotationNetwork] == "" {
			return fmt.Errorf("the namespace has no annotation %s", names.AnnotationNetwork)
		}
		return nil
	})
	pool := w.pool("linux", func(spec *steading.RunnerPoolSpec) {
		spec.Pod.Template.Raw = fmt.Appendf(nil, `{"spec": {"containers": [{"name": "job", "image": %q}]}}`, s.busybox)
	})
	suite.Create(t, pool)
	w.queue("long", "sleep: 1h\nresult: success\n")
	jobs := &corev1.PodList{}
	w.wait("the job runs", func(ctx context.Context) error {
		if err := suite.Reload(ctx, pool); err != nil || w.server.Jobs()[0].Status != forgejo.StatusRunning {
			return fmt.Errorf("%s: %s: %w", w.progress(), pool.Status.Message, err)
		}
		return suite.Admin.List(ctx, jobs, client.InNamespace(w.jobs), client.HasLabels{names.LabelRunner})
	})
	for script, want := range map[string]string{
		"wget -qO- http://web.allowed.test/":                             "web.allowed.test",
		"wget -qO- http://web.unlisted.test/":                            "bad address",
		"timeout 3 wget -qO- http://" + internetHost + " || echo failed": "failed",
	} {
		wantIn(t, w.jobs, jobs.Items[0].Name, script, want)
	}
	harness.Change(t, &suite, pool, func(p *steading.RunnerPool) { p.Spec.Network = allowing(onInternet("web.later.test")) })
	w.wait("the changed list applies to the running job", func(ctx context.Context) error {
		unlisted := func(r steading.RefusedHost) bool { return r.Host == "web.unlisted.test" }
		if err := suite.Reload(ctx, pool); err != nil || pool.Status.Egress == nil || !slices.ContainsFunc(pool.Status.Egress.Refusals, unlisted) {
			return fmt.Errorf("the status is %+v: %w", pool.Status.Egress, err)
		}
		in := &steading.Environment{Status: steading.EnvironmentStatus{Namespace: w.jobs}}
		return kubectlIn(t, in, "exec", jobs.Items[0].Name, "--", "wget", "-qO-", "http://web.later.test/").Run()
	})
	suite.Delete(t, pool)
	suite.WantGone(t, pool)
	w.wait("nothing is left", w.nothing)
}
