package install

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/release"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/agent/probe"
	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/kubectl/command/doctor"
)

const (
	firstWithDefaults = "install --zone dev.example.com --tenant acme"
	first             = firstWithDefaults + " --object-store=false"
)

func file(t *testing.T, text string) string {
	t.Helper()
	name := filepath.Join(t.TempDir(), "file")
	must(t, os.WriteFile(name, []byte(text), 0o600))
	return name
}

// values returns the values that a command line prints, after validating them against the chart and the settings types.
func (a answers) values(t *testing.T, line string) string {
	t.Helper()
	text := a.run(t, line+" --print values")
	given, err := chartutil.ReadValues([]byte(text))
	if err != nil || given["packages"] == nil {
		t.Fatalf("%s: %v\n%s", line, err, text)
	}
	c, err := loader.LoadDir("../../../cluster/install")
	must(t, err)
	all, err := chartutil.ToRenderValues(c, given, chartutil.ReleaseOptions{Name: "steading"}, nil)
	if err == nil {
		_, err = engine.Render(c, all)
	}
	if err != nil {
		t.Errorf("%s: %v\n%s", line, err, text)
	}
	settings, err := yaml.Marshal(given["settings"])
	must(t, err)
	must(t, yaml.UnmarshalStrict(settings, &struct {
		Runtime runtimev1.ProviderConfigSpec `json:"runtime"`
		Backup  backupv1.ProviderConfigSpec  `json:"backup"`
	}{}))
	return text
}

// installed returns the responses of the fake k3s cluster after a first install.
func installed(t *testing.T) answers {
	t.Helper()
	return k3s.with(answers{
		ourRelease:     revision{version: "0.9.0", values: k3s.values(t, first), tested: true}.list(t),
		itsCrossplane:  revision{version: crossplaneChart.Version, brought: true}.list(t),
		itsCertManager: revision{version: certManagerChart.Version, brought: true}.list(t),
		anyCrossplane:  "items: [{}]",
		issuerList:     "items: [{metadata: {name: steading}}]",
		tenantList:     "items: [" + readyTenant + "]",
	})
}

func TestThePlanForANewServerInstallsAllComponents(t *testing.T) {
	k3s.want(t, first+" --dry-run",
		"*.dev.example.com must point to IngressClass traefik, which is at 203.0.113.10", "uses Let's Encrypt", "off: pass --bucket", "--builds",
		"1. Install crossplane 2.4.3", "2. Install cert-manager", "3. Install steading 0.9.0 from oci://ghcr.io/steading-dev/charts/steading",
		"4. Create the tenant acme. An environment gets up to 2 CPU and 3Gi, and all running environments up to 15Gi in total", "5. Run a smoke test",
		"did not check the images", "!error")
	k3s.want(t, first+" --print tenant", "access: Team", "!backup", "!status")

	var got, want any
	must(t, yaml.Unmarshal([]byte(k3s.values(t, first)), &got))
	must(t, yaml.Unmarshal([]byte(`
packages: {install: true}
certificates: {acme: {server: "https://acme-v02.api.letsencrypt.org/directory", ingressClassName: traefik}, loginIssuer: steading}
login:
  url: https://login.dev.example.com
  ingressClassName: traefik
  inheritAnnotations: true
  tlsSecretName: steading-login-tls
  apiServer: {url: "https://kubernetes.dev.example.com:6443", serverName: kubernetes}
runtimes: {function-steading: &one {replicas: 1}, provider-backup: *one, provider-engine: *one, provider-forgejo: *one, provider-runtime: *one}
settings:
  runtime:
    allowedImages: [docker.io, ghcr.io, mcr.microsoft.com, quay.io]
    keepUsageEvents: 90d
    certificates: {issuerRef: {name: steading}, challenge: HTTP01}
    platformCluster: {exposure: {zone: dev.example.com, ingress: {addresses: [203.0.113.10], className: traefik, wildcardRecord: true}}}
`), &want))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestHelmValuesAreDerivedFromTheCluster(t *testing.T) {
	const gateway = "items: [{metadata: {namespace: g, name: public}, spec: {listeners: [{protocol: HTTPS, hostname: '*.dev.example.com'}]}, status: {addresses: [{value: 203.0.113.7}]}}]"
	provider := " --client-id c --client-secret-file " + file(t, "s") + " --issuer "
	for name, tc := range map[string]struct {
		cluster answers
		flags   string
		want    []string
	}{
		"A managed cluster": {answers{
			"/version": "gitVersion: v1.34.3-eks-1", whoami: "status: {userInfo: {username: 'arn:aws:iam::1:user/ada'}}",
			classList:   "items: [{metadata: {name: alb}}, {metadata: {name: nginx, annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}, spec: {controller: k8s.io/ingress-nginx}}]",
			serviceList: "items: [{metadata: {name: db}}, {metadata: {name: ingress-nginx-controller}, status: {loadBalancer: {ingress: [{hostname: lb.example.net}]}}}]",

			classList + "/nginx": "spec: {controller: k8s.io/ingress-nginx}",
		}, "", []string{"users: - arn:aws:iam::1:user/ada", "memoryPercent: 50", "- lb.example.net", "className: nginx", "proxy-body-size", "!replicas"}},
		"A Gateway with a certificate": {answers{classList: "items: []", gatewayList: gateway}, "", []string{"wildcardCertificate: true", "- 203.0.113.7", "name: public", "!acme", "!cert-manager"}},
		"An issuer for HTTP-01": {
			answers{issuerList: "items: [{metadata: {name: theirs}, spec: {acme: {solvers: [{http01: {}}]}}}]"}, "",
			[]string{"challenge: HTTP01 issuerRef: name: theirs", "loginIssuer: theirs", "!acme", "!cert-manager"},
		},
		"A company's CA":      {answers{issuerList: "items: [{metadata: {name: ca}}]"}, "--cluster-issuer ca", []string{"name: ca", "!challenge"}},
		"Another API port":    {answers{"/apis/discovery.k8s.io/v1/namespaces/default/endpointslices": "items: [{ports: [{port: 16443}]}]"}, "", []string{"apiServerPorts: - 16443"}},
		"Without https":       {nil, "--https off", []string{"!login", "!certificates"}},
		"On localhost":        {nil, "--zone localhost --port 8080", []string{"url: http://login.localhost:8080", "!certificates"}},
		"A provider":          {nil, "--member group:dev" + provider + "https://git.example.com", []string{"trustsIssuer: false", "!scopes", "groupsClaim: groups", "usernameClaim: email"}},
		"Other claims":        {nil, "--username-claim oid --scopes profile" + provider + "https://id.example.com", []string{"usernameClaim: oid", "scopes: - profile"}},
		"A bucket's folder":   {nil, "--bucket https://s3.example.com/b/steading/", []string{"bucket: b ", "endpoint: https://s3.example.com prefix: steading"}},
		"Docker Hub":          {nil, "--registry docker.io/acme", []string{"oci://docker.io/acme/steading-chart"}},
		"A plain registry":    {nil, "--registry 10.0.0.7:5000/s --plain-http", []string{"--plain-http", "insecureRegistries: - 10.0.0.7:5000"}},
		"Files beat defaults": {nil, "-f " + file(t, "{settings: {runtime: {allowedImages: [], hookTimeout: 1m}}, relay: {enabled: false}}"), []string{"allowedImages: []", "hookTimeout: 1m", "enabled: false"}},
	} {
		t.Run(name, func(t *testing.T) {
			at, line := k3s.with(tc.cluster), first+" "+tc.flags
			at.values(t, line)
			at.want(t, line+" --print values", tc.want...)
		})
	}
}

func TestSecondRunCompletesTheRemainingSteps(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "id")
	t.Setenv("AWS_SECRET_ACCESS_KEY", "key")
	t.Setenv("AWS_SESSION_TOKEN", "")
	const bucket = "install --dry-run --bucket https://s3.example.com/backups"
	at, values := installed(t), k3s.values(t, first)
	with := func(r revision) answers { return at.with(answers{ourRelease: r.list(t)}) }

	at.want(t, first+" --yes", "Nothing was changed")
	at.want(t, "install", "Nothing was changed")
	with(revision{version: "0.9.0", values: values}).want(t, "install --dry-run", "1. Run a smoke test")
	with(revision{version: "0.9.0", values: values, status: release.StatusPendingInstall}).want(t, first+" --dry-run", "1. Install steading 0.9.0", "unfinished Helm operation")
	with(revision{version: "0.4.0", values: values, tested: true}).want(t, "install --dry-run", "1. Update steading from 0.4.0 to 0.9.0", "2. Run a smoke test")
	with(revision{version: "0.9.5", values: values, tested: true}).want(t, "install", "Nothing was changed")
	with(revision{version: "0.9.5", values: values, tested: true}).want(t, "install --dry-run --version 0.9.0", "1. Downgrade steading from 0.9.5 to 0.9.0", "Warning: the earlier version")

	at.want(t, bucket, "Create the Secret backup-keys", "Create the Secret backup-bucket", "acme start to be backed up each night")
	at.with(answers{secretList: "items: [{metadata: {name: backup-keys}}]"}).want(t, bucket, "!backup-keys")
	byHand := at.with(answers{backupConfigs: "items: [{spec: {keysSecretRef: {name: theirs}, destination: {bucket: old}}}]", secretList: "items: [{metadata: {name: theirs}}]"})
	byHand.want(t, "install", "to the bucket old", "Nothing was changed")
	byHand.want(t, bucket, "!Secret backup-keys", "!Secret theirs")
	at.want(t, "install --bucket https://s3.example.com/backups --print values", "zone: dev.example.com", "bucket: backups")
	at.want(t, "install --dry-run --tenant acme --member ada", "1. Give the tenant acme", "!2.")
	at.want(t, "install --port 99999 --dry-run", "from 1 to 65535")
	at.want(t, "install --zone other.example.com --print values", "url: https://login.other.example.com")
	at.want(t, "install --https wildcard --print values", "wildcardCertificate: true", "!loginIssuer", "!tlsSecretName")
}

func TestAnUpgradeAddsNoDefaultsToAHelmInstallation(t *testing.T) {
	const values = `{packages: {install: true}, login: {url: "https://sso.example.com", issuer: i, clientID: c, clientSecretName: s},
 settings: {runtime: {platformCluster: {exposure: {zone: example.com, ingress: {addresses: [192.0.2.1], className: traefik}}}}}}`
	at := k3s.with(answers{ourRelease: revision{version: "0.4.0", values: values}.list(t), anyCrossplane: "items: [{}]"})
	var got, want any
	must(t, yaml.Unmarshal([]byte(at.values(t, "install")), &got))
	must(t, yaml.Unmarshal([]byte(values), &want))
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-installed, +upgraded:\n%s", diff)
	}
}

func TestSubjectsGetTheLoginServicesPrefix(t *testing.T) {
	const people = " --print tenant --owner login:ada@example.com --member group:dev"
	k3s.want(t, first+people, "kind: User name: login:ada@example.com", "kind: Group name: login:dev")
	k3s.want(t, "install --tenant acme"+people, "kind: Group name: dev")
}

func TestSharedAWSRoleSessionDoesNotBecomeAnOperator(t *testing.T) {
	as := func(session, groups string) answers {
		return k3s.with(answers{whoami: "status: {userInfo: {username: 'arn:aws:sts::1:assumed-role/admin/" + session + "', groups: ['system:authenticated', " + groups + "]}}"})
	}
	const plan = first + " --dry-run"
	as("ada", "").want(t, plan, "Operators arn:aws:sts::1:assumed-role/admin/ada;")
	as("EKSGetTokenAuth", "").want(t, plan, "error: ", "does not identify a single user", "add the group steading:operators", "!--operator")
	as("botocore-session-1767000000", "admins").want(t, plan, "error: ", "pass --operator group:admins, or")
	as("botocore-session-1767000000", "admins").want(t, plan+" --operator group:admins", "Operators group:admins;", "!botocore")
	as("EKSGetTokenAuth", "'steading:operators'").want(t, plan, "!error", "!Operators")
}

func TestConflictsAreReportedBeforeAnyChange(t *testing.T) {
	t.Setenv("AWS_ACCESS_KEY_ID", "")
	t.Setenv("PATH", "")
	theirs := answers{
		anyCrossplane: "items: [{}]",
		"/apis/apps/v1/namespaces/crossplane-system/deployments": "items: [{metadata: {name: crossplane}, status: {availableReplicas: 1}}]",
	}
	for _, tc := range []struct {
		cluster     answers
		flags, want string
	}{
		{nil, "", "this command needs helm"},
		{theirs, "", "set rbacManager.deploy=true"},
		{theirs, "--crossplane-values x", "is left unchanged"},
		{answers{canI: "status: {allowed: false}"}, "", "system:admin is not an administrator"},
		{answers{"/version": "gitVersion: v1.30.1"}, "", "upgrade it to 1.32"},
		{answers{storageList: "items: []"}, "", "install a volume provisioner"},
		{answers{classList: "items: []"}, "", "install an ingress controller"},
		{answers{classList: "items: [{metadata: {name: a}}, {metadata: {name: b}}]"}, "", "--ingress-class a or --ingress-class b"},
		{answers{serviceList: "items: []"}, "", "pass it with --address"},
		{answers{classList: "items: []", gatewayList: "items: [{metadata: {namespace: g, name: p}}]"}, "--address 192.0.2.1", "add an HTTPS listener for *.dev.example.com"},
		{answers{"/api/v1/namespaces/steading-system/configmaps": "items: [{}]"}, "", "for example by Argo CD"},
		{nil, "--zone https://dev.example.com", "such as --zone dev.example.com"},
		{nil, "--tenant my-team", "lower-case letters and digits"},
		{nil, "--tenant default", "is reserved"},
		{nil, "--cluster-issuer none", "no ClusterIssuer none"},
		{nil, "--issuer https://id.example.com", "https://login.dev.example.com/callback"},
		{nil, "--issuer https://id.example.com --client-id c", "needs --client-secret-file"},
		{nil, "--bucket s3://b", "https://SERVER/BUCKET"},
		{nil, "--bucket https://s3.example.com/backups", "set AWS_ACCESS_KEY_ID"},
		{nil, "--builds ghcr.io/acme --push-config " + file(t, `{"auths": {"ghcr.io": {}}, "credsStore": "desktop"}`), "has no credential"},
		{nil, "-f " + file(t, "- a"), "has no values"},
	} {
		k3s.with(tc.cluster).want(t, first+" --yes "+tc.flags, "error: ", tc.want)
	}
}

func TestUninstallPlansOnlySteadingsObjects(t *testing.T) {
	const providers, line = "/apis/pkg.crossplane.io/v1/providers", "uninstall --dry-run"
	at := installed(t).with(answers{
		"/apis/pkg.crossplane.io/v1/functions": "items: [{spec: {package: 'r.io/s/function-steading:v0.9.0'}}]",
		providers:                              "items: [{spec: {package: 'r.io/s/provider-backup:v0.9.0'}}]",
		backupConfigs:                          "items: [{spec: {keysSecretRef: {name: keys}}}]",
		secretList:                             "items: [{metadata: {name: keys}}]",
	})
	k3s.want(t, "uninstall", "not installed")
	at.want(t, line, "1. Save what the next installation needs to steading-values-", ".yaml, keys-", "2. Delete the tenants acme", "Uninstall cert-manager", "Uninstall Crossplane")
	at.with(answers{providers: "items: [{spec: {package: 'r.io/others/provider-backup:v1'}}]"}).want(t, line, "!Uninstall Crossplane")
	at.with(answers{itsCrossplane: revision{version: "2.4.0"}.list(t)}).want(t, line, "!Uninstall Crossplane")
	at.with(answers{"/apis/cert-manager.io/v1/certificates": "items: [{metadata: {namespace: shop}}]"}).want(t, line, "!Uninstall cert-manager")
	at.with(answers{"/apis/steading.dev/v1alpha1/environments": "items: [{metadata: {namespace: tenant-acme, name: shop}}]"}).
		want(t, "uninstall --yes", "nothing was changed", "kubectl steading delete acme/shop")
}

// blockedProbeMessage returns the error of the agent's port check when its connection times out.
func blockedProbeMessage(t *testing.T) string {
	t.Helper()
	now := time.Now()
	p := probe.Probe{
		Check: probe.Port("127.0.0.1:0"), Timeout: -time.Second, Marker: filepath.Join(t.TempDir(), "passed"),
		Now: func() time.Time { return now }, Sleep: func(time.Duration) { now = now.Add(probe.Period) },
	}
	err := p.Answer(t.Context())
	if err == nil {
		t.Fatal("the check passed after its deadline")
	}
	return err.Error()
}

func TestNetworkProbePassesOnlyIfTheConnectionIsBlocked(t *testing.T) {
	ended := func(name string, code int32, message string) []corev1.ContainerStatus {
		return []corev1.ContainerStatus{{Name: name, State: corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{ExitCode: code, Message: message}}}}
	}
	timeout := blockedProbeMessage(t)
	for want, status := range map[string]corev1.PodStatus{
		"":                              {InitContainerStatuses: ended(toOpen, 0, ""), ContainerStatuses: ended(toClosed, 1, timeout)},
		"is trying to connect":          {InitContainerStatuses: ended(toOpen, 0, "")},
		"tenants would not be isolated": {InitContainerStatuses: ended(toOpen, 0, ""), ContainerStatuses: ended(toClosed, 0, "")},
		"cannot reach the API server":   {InitContainerStatuses: ended(toOpen, 1, timeout)},
		"exited with code 137":          {InitContainerStatuses: ended(toOpen, 0, ""), ContainerStatuses: ended(toClosed, 137, "")},
	} {
		if err := evaluateProbe(&corev1.Pod{Status: status}); (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

func TestThePrerequisitesHaveTheirTestedVersions(t *testing.T) {
	module, err := os.ReadFile("../../../local/tools/edge/go.mod")
	must(t, err)
	minor := strings.TrimRight(certManagerChart.Version, "0123456789") // Compare only the minor version: install uses the newest patch for security fixes.
	if !strings.Contains(string(module), "cert-manager/cert-manager "+minor) || !strings.HasPrefix(crossplaneChart.Version, doctor.Crossplane.Newest+".") {
		t.Errorf("install brings cert-manager %s and Crossplane %s, and the tests run others", certManagerChart.Version, crossplaneChart.Version)
	}
}

func TestAnOldVersionIsRefused(t *testing.T) {
	k3s.want(t, first+" --dry-run --version 0.8.0", "error: this plugin cannot install version 0.8.0")
}
