package doctor

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
)

const (
	deployments = "/apis/apps/v1/namespaces/crossplane-system/deployments"
	daemonSets  = "/apis/apps/v1/daemonsets"
	classes     = "/apis/storage.k8s.io/v1/storageclasses"
	pods        = "/api/v1/namespaces/crossplane-system/pods"
	relay       = pods + "/https:p:9443/proxy/apis/relay.runtime.steading.dev/v1alpha1"
	trust       = "/api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication"
	about       = "/api/v1/namespaces/steading-system/configmaps/steading-about"
	settings    = "/apis/runtime.steading.dev/v1alpha1/clusterproviderconfigs/default"
	readyPod    = "items: [{metadata: {name: p}, status: {conditions: [{type: Ready, status: 'True'}]}}]"
)

// answers maps API server paths to responses, each either YAML or a status code. test/suites/release uses a real cluster.
type answers map[string]string

var codes = map[string]int{"": http.StatusNotFound, "forbidden": http.StatusForbidden, "unreachable": http.StatusServiceUnavailable}

func (a answers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if code, ok := codes[a[r.URL.Path]]; ok || r.Method != http.MethodGet {
		w.WriteHeader(max(code, http.StatusBadRequest))
		return
	}
	text, _ := yaml.YAMLToJSON([]byte(a[r.URL.Path]))
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(text)
}

func crossplane(version, available string) string {
	return "items: [{metadata: {name: crossplane, labels: {app.kubernetes.io/version: " + version + "}}, status: {availableReplicas: 1}}," +
		" {metadata: {name: crossplane-rbac-manager}, status: {availableReplicas: " + available + "}}]"
}

func daemons(names ...string) string {
	lines := []string{"items:"}
	for _, name := range names {
		lines = append(lines, "- {metadata: {name: "+name+"}, status: {numberReady: 1}}")
	}
	return strings.Join(lines, "\n")
}

// onEKS returns the responses of a new EKS cluster: its StorageClass with an optional annotation, and the given CSIDrivers and CSINodes.
func onEKS(annotation, drivers, nodes string) answers {
	return answers{
		classes:                              "items: [{metadata: {name: gp2, annotations: {'" + annotation + "': 'true'}}, provisioner: kubernetes.io/aws-ebs}]",
		"/apis/storage.k8s.io/v1/csidrivers": drivers, "/apis/storage.k8s.io/v1/csinodes": nodes,
	}
}

const claimList = "/api/v1/persistentvolumeclaims"

func boundClaim(request, capacity string) string {
	return "{spec: {storageClassName: gp3, resources: {requests: {storage: " + request + "}}}, status: {capacity: {storage: " + capacity + "}}}"
}

func TestEachMissingRequirementIsReportedWithItsRemedy(t *testing.T) {
	fit := answers{
		"/version": "gitVersion: v1.34.3-eks-1", deployments: crossplane("2.4.1", "1"), daemonSets: daemons("kube-proxy", "cilium"), pods: "items: []",
		classes: "items: [{metadata: {name: gp3, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}}]",
		trust:   "data: {requestheader-client-ca-file: pem}",
	}
	const exposed = "spec: {platformCluster: {exposure: {zone: example.com, ingress: {className: nginx}}}}"
	const (
		nodeList = "/api/v1/nodes"
		packages = "/apis/pkg.crossplane.io/v1/"
		twoZones = "items: [{metadata: {labels: {topology.kubernetes.io/zone: a}}}, {metadata: {labels: {topology.kubernetes.io/zone: b}}}]"
		nginx    = "/apis/networking.k8s.io/v1/ingressclasses/nginx"
		gateway  = "/apis/gateway.networking.k8s.io/v1/"
		login    = "/apis/apps/v1/namespaces/steading-system/deployments/steading-login"
	)
	issued := func(ingress string) string {
		return "spec: {certificates: {}, platformCluster: {exposure: {zone: example.com, ingress: {className: nginx, " + ingress + "}}}}"
	}
	running := func(container string) string { return "spec: {template: {spec: {containers: [" + container + "]}}}" }
	for _, tc := range []struct {
		with  answers
		check string
		state trace.State
		says  string
	}{
		{nil, "Packages", trace.Off, "not installed yet"},
		{answers{packages + "configurations": "items: [{metadata: {name: c}, spec: {package: example.com/configuration-steading:v0.5.0}}]",
			packages + "functions": "items: []", packages + "providers": "items: []"}, "Packages", trace.Broken, "without Steading's chart"},
		{nil, "Bucket", trace.Off, "no backups"},
		{nil, "Relay", trace.Off, "cannot be checked until provider-runtime is running"},
		{answers{"/version": "gitVersion: v1.31.9"}, "Kubernetes", trace.Broken, "upgrade it to 1.32"},
		{answers{deployments: "items: []"}, "Crossplane", trace.Broken, "install Crossplane 2.4"},
		{answers{deployments: crossplane("2.4.0", "0")}, "Crossplane", trace.Broken, "no pod of crossplane-rbac-manager"},
		{answers{deployments: crossplane("2.10.0", "1")}, "Crossplane", trace.Waiting, "deprecated claims"},
		{answers{deployments: crossplane("1.20.1", "1")}, "Crossplane", trace.Broken, "too old"},
		{answers{classes: "items: [{metadata: {name: gp2}}]"}, "Storage", trace.Broken, "Choose among gp2"},
		{onEKS("", "items: []", "items: []"), "Storage", trace.Broken, "install the EKS add-on aws-ebs-csi-driver"},
		{onEKS(defaultClass, "items: [{metadata: {name: ebs.csi.eks.amazonaws.com}}]", "items: []"), "Storage", trace.Broken, "without the CSI driver ebs.csi.aws.com"},
		{onEKS("", "items: [{metadata: {name: ebs.csi.aws.com}}]", "items: []"), "Storage", trace.Broken, "Choose among gp2"},
		{onEKS(defaultClass, "items: [{metadata: {name: ebs.csi.aws.com}}]", "items: []"), "Storage", trace.Good, "gp2"},
		{onEKS(defaultClass, "items: []", "items: [{spec: {drivers: [{name: ebs.csi.aws.com}]}}]"), "Storage", trace.Good, "gp2"},
		{onEKS(defaultClass, "forbidden", "forbidden"), "Storage", trace.Good, "gp2"},
		{answers{classes: "forbidden"}, "Storage", trace.Waiting, "as a cluster administrator"},
		{answers{daemonSets: daemons("kube-flannel-ds")}, "Network policies", trace.Broken, "Flannel ignores"},
		{answers{daemonSets: daemons("aws-node")}, "Network policies", trace.Broken, "enableNetworkPolicy"},
		{answers{daemonSets: daemons("aws-node", "calico-node")}, "Network policies", trace.Good, "calico-node"},
		{answers{daemonSets: daemons("unknown-cni")}, "Network policies", trace.Waiting, "make sure"},
		{answers{daemonSets: daemons("kindnet")}, "Network policies", trace.Good, "kindnet is running"},
		{answers{daemonSets: "items: []", "/version": "gitVersion: v1.33.1+k3s1"}, "Network policies", trace.Good, "k3s"},
		{answers{about: "data: {}"}, "Settings", trace.Broken, "packages.install=true"},
		{answers{trust: "data: {}"}, "Relay", trace.Broken, "no aggregation layer"},
		{answers{pods: readyPod, relay: "{}"}, "Relay", trace.Good, "reaches port 9443"},
		{answers{pods: readyPod, relay: "unreachable"}, "Relay", trace.Broken, "relay.enabled=false"},
		{answers{nodeList: twoZones}, "Storage", trace.Waiting, "WaitForFirstConsumer"},
		{answers{classes: strings.Replace(fit[classes], "}}}]", "}}, parameters: {type: hyperdisk-balanced}}]", 1)}, "Storage", trace.Waiting, "minVolumeSize: 4Gi"},
		{answers{classes: strings.Replace(fit[classes], "}}}]", "}}, parameters: {type: hyperdisk-balanced}}]", 1), settings: "spec: {classes: [{minVolumeSize: 4Gi}]}"},
			"Storage", trace.Good, "the default class"},
		{answers{claimList: "items: [" + boundClaim("2Gi", "10Gi") + ", " + boundClaim("20Gi", "20Gi") + "]"}, "Storage", trace.Waiting, "minVolumeSize: 10Gi"},
		{answers{claimList: "items: [" + boundClaim("2Gi", "10Gi") + "]", settings: "spec: {classes: [{minVolumeSize: 10Gi}]}"}, "Storage", trace.Good, "gp3"},
		{answers{claimList: "items: [" + boundClaim("2Gi", "10Gi") + ", " + boundClaim("2Gi", "2Gi") + "]"}, "Storage", trace.Good, "gp3"},
		{onEKS(defaultClass, "items: []", "items: [{spec: {drivers: [{name: ebs.csi.aws.com, allocatable: {count: 16}}, {name: other, allocatable: {count: 2}}]}}]"),
			"Storage", trace.Good, "as few as 16 volumes"},
		{answers{settings: "spec: {}", nodeList: twoZones}, "Nodes", trace.Waiting, "requests.memoryPercent"},
		{answers{settings: "spec: {requests: {memoryPercent: 50}}", nodeList: twoZones}, "Nodes", trace.Good, "suit"},
		{answers{settings: "spec: {}", nodeList: "items: [{metadata: {labels: {karpenter.sh/nodepool: a}}}]"}, "Nodes", trace.Waiting, "podAnnotations"},
		{answers{settings: issued(""), nginx: "{}"}, "Certificates", trace.Waiting, "50 a week"},
		{answers{settings: issued("wildcardRecord: true"), nginx: "{}"}, "Certificates", trace.Waiting, "do not resolve"},
		{answers{settings: issued("wildcardRecord: true, wildcardCertificate: true"), nginx: "{}"}, "Certificates", trace.Good, "*.example.com"},
		{answers{settings: exposed, nginx: "spec: {controller: k8s.io/ingress-nginx}"}, "Routes", trace.Waiting, "proxy-body-size"},
		{answers{settings: issued("annotations: {nginx.ingress.kubernetes.io/proxy-body-size: '0'}"), nginx: "spec: {controller: k8s.io/ingress-nginx}"}, "Routes", trace.Waiting, "no security fixes"},
		{answers{settings: exposed, nginx: "spec: {controller: ingress.k8s.aws/alb}"}, "Routes", trace.Waiting, "group.name"},
		{answers{
			settings: issued("gatewayRef: {namespace: a, name: b}"), gateway + "namespaces/a/gateways/b": "spec: {gatewayClassName: eg}",
			gateway + "gatewayclasses/eg": "spec: {controllerName: gateway.envoyproxy.io/gatewayclass-controller}",
		}, "Routes", trace.Waiting, "requestTimeout"},
		{answers{settings: "spec: {}", nodeList: twoZones, "/api/v1/namespaces/steading-gate/pods": "items: [{spec: {nodeName: a}, status: {phase: Running}}]"},
			"Gate", trace.Waiting, "one node only"},
		{answers{settings: "spec: {}", login: running("{args: ['--issuer=https://accounts.google.com', --scope=groups]}")}, "Login", trace.Waiting, "login.scopes"},
		{answers{settings: "spec: {runtimeChart: {repository: 1.dkr.ecr.eu-west-1.amazonaws.com/runtime}}"}, "Registries", trace.Waiting, "pullSecretRef"},
		{answers{settings: "spec: {outbound: {caBundle: '-----BEGIN CERTIFICATE-----'}}"}, "Proxy and CA", trace.Waiting, "not a valid certificate"},
		{answers{settings: "spec: {}", deployments: strings.Replace(fit[deployments], "status:", running("{env: [{name: https_proxy}]}")+", status:", 1)},
			"Proxy and CA", trace.Waiting, "outbound.proxy"},
		{answers{settings: exposed}, "Ingress", trace.Broken, "IngressClass nginx, which does not exist"},
		{answers{"/apis/networking.k8s.io/v1/ingressclasses": "items: [{metadata: {name: traefik}}]"}, "Ingress", trace.Off, "to use IngressClass traefik"},
		{answers{"/apis/backup.steading.dev/v1alpha1/clusterproviderconfigs/default": "{apiVersion: v1, kind: C, spec: {keysSecretRef: {name: lost}}}"},
			"Bucket", trace.Broken, "its Secrets"},
	} {
		all := maps.Clone(fit)
		maps.Copy(all, tc.with)
		server := httptest.NewServer(all)
		checks, err := Examine(t.Context(), client.For(&rest.Config{Host: server.URL}, ""))
		server.Close()
		if err != nil {
			t.Fatal(err)
		}
		found := false
		for _, c := range checks {
			found = found || c.Name == tc.check && c.State == tc.state && strings.Contains(c.Message, tc.says)
			if c.Name != tc.check && c.State == trace.Broken {
				t.Errorf("with %q another check is broken: %+v", tc.with, c)
			}
		}
		if !found {
			t.Errorf("with %q: want %s to be %s with %q, got %+v", tc.with, tc.check, tc.state, tc.says, checks)
		}
	}
}

func TestTheManualListsTheVersionsOfTheTestBinaries(t *testing.T) {
	table, err := os.ReadFile("../../../docs/operate/install.md")
	if err != nil {
		t.Fatal(err)
	}
	for software, pin := range map[string]struct{ tool, module string }{
		"Crossplane":       {"crossplane", "crossplane/crossplane/v2"},
		"Argo CD":          {"argocd-newest", "argo-cd/v3"},
		"External Secrets": {"external-secrets", "external-secrets/external-secrets"},
		"cert-manager":     {"edge", "cert-manager/cert-manager"},
		"external-dns":     {"edge", "external-dns"},
	} {
		_, row, _ := strings.Cut(string(table), "\n| "+software+" | ")
		version, _, _ := strings.Cut(row, " |")
		if text, err := os.ReadFile("../../../local/tools/" + pin.tool + "/go.mod"); !strings.Contains(string(text), pin.module+" v"+version+".") {
			t.Errorf("install.md lists %s %q, which local/tools/%s does not require: %v", software, version, pin.tool, err)
		}
	}
}

func TestTheTestedVersionsAgree(t *testing.T) {
	for file, want := range map[string]string{
		"Makefile":                                       "OLDEST := " + Kubernetes.Oldest + ".",
		"cluster/install/Chart.yaml":                     `kubeVersion: ">=` + Kubernetes.Oldest + ".",
		"local/tools/kubernetes/go.mod":                  "k8s.io/kubernetes v" + Kubernetes.Newest + ".",
		"local/tools/crossplane/go.mod":                  "crossplane/v2 v" + Crossplane.Newest + ".",
		"package/configuration-steading/crossplane.yaml": `">=v` + Crossplane.Oldest + ".",
		"docs/operate/install.md":                        "| Kubernetes | " + Kubernetes.Oldest + " to " + Kubernetes.Newest + " |",
	} {
		if text, err := os.ReadFile("../../../" + file); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("want %q in %s: %v", want, file, err)
		}
	}
}
