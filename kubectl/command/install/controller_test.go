package install

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/internal/ingresscontrollers"
)

const (
	albID    = "ingress.k8s.aws/alb"
	ciliumID = "cilium.io/ingress-controller"
	f5ID     = "nginx.org/ingress-controller"

	behindController = first + " --address 203.0.113.10"
)

// behind returns the responses of a new cluster whose only IngressClass or Gateway belongs to the controller.
func behind(id string) answers {
	if c := ingresscontrollers.Find(id); c == nil || c.IngressID == id {
		return k3s.with(answers{classList: "items: [{metadata: {name: c}}]", classList + "/c": "spec: {controller: " + id + "}"})
	}
	const api = "/apis/gateway.networking.k8s.io/v1/"
	return k3s.with(answers{
		classList:   "items: []",
		gatewayList: "items: [{metadata: {namespace: g, name: public}, spec: {listeners: [{protocol: HTTPS, hostname: '*.dev.example.com'}]}}]",

		api + "namespaces/g/gateways/public": "spec: {gatewayClassName: c}",
		api + "gatewayclasses/c":             "spec: {controllerName: " + id + "}",
	})
}

// wantAnnotations compares the routes' annotations in the values that a command line prints.
func (a answers) wantAnnotations(t *testing.T, line string, want map[string]string) {
	t.Helper()
	var v values
	must(t, yaml.Unmarshal([]byte(a.values(t, line)), &v))
	if diff := cmp.Diff(want, v.Settings.Runtime.PlatformCluster.Exposure.Ingress.Annotations); diff != "" {
		t.Errorf("%s: -want, +got:\n%s", line, diff)
	}
}

func TestPlanForEachController(t *testing.T) {
	cases := map[string]struct {
		flags       string
		annotations map[string]string
		plan        []string
	}{
		"Traefik":       {"", nil, []string{"uses Let's Encrypt", "readTimeout to 1h"}},
		"ingress-nginx": {"", map[string]string{"nginx.ingress.kubernetes.io/proxy-body-size": "0"}, []string{"uses Let's Encrypt", "no security fixes", "!status 413"}},
		"F5 NGINX Ingress Controller": {
			" --https wildcard", map[string]string{"nginx.org/client-max-body-size": "0"}, []string{"!status 413", "!WebSockets", "!cert-manager"},
		},
		"AWS Load Balancer Controller": {
			" --https wildcard", map[string]string{"alb.ingress.kubernetes.io/target-type": "ip"}, []string{"group.name", `scheme: "internet-facing"`, "!node ports"},
		},
		"Cilium Ingress":       {"", map[string]string{"ingress.cilium.io/loadbalancer-mode": "shared"}, []string{"uses Let's Encrypt", "!LoadBalancer Service"}},
		"Envoy Gateway":        {"", nil, []string{"uses the certificate for *.dev.example.com", "ingress.requestTimeout: 0s"}},
		"NGINX Gateway Fabric": {"", nil, []string{"ClientSettingsPolicy"}},
	}
	for _, c := range ingresscontrollers.All {
		t.Run(c.Name, func(t *testing.T) {
			tc, tested := cases[c.Name]
			if !tested {
				t.Fatal("the controller has no test case")
			}
			at, line := behind(strings.Fields(c.IngressID + " " + c.GatewayID)[0]), behindController+tc.flags
			at.wantAnnotations(t, line, tc.annotations)
			at.want(t, line+" --dry-run", append(tc.plan, "through "+c.Name, "!error", "!cannot use")...)
		})
	}
	behind("example.com/other").want(t, behindController+" --dry-run", "example.com/other was not checked", "uses Let's Encrypt", "!error")
}

func TestOperatorsAnnotationsAreKept(t *testing.T) {
	const size = "nginx.org/client-max-body-size"
	with := func(ingress string) string {
		return behindController + " --https wildcard -f " + file(t, "settings: {runtime: {platformCluster: {exposure: {ingress: {"+ingress+"}}}}}")
	}
	behind(f5ID).wantAnnotations(t, with("annotations: {"+size+": 50m}"), map[string]string{size: "50m"})
	behind(f5ID).wantAnnotations(t, with("className: c, annotations: {a: b}"), map[string]string{size: "0", "a": "b"})
}

func TestDefaultCertificatesSuitTheController(t *testing.T) {
	const line = behindController + " --dry-run"
	behind(albID).want(t, line, "error: ", "nothing was changed", "AWS Certificate Manager, and pass --https wildcard", "!--cluster-issuer")
	behind(f5ID).want(t, line, "error: ", "-wildcard-tls-secret", "--cluster-issuer")
	behind(f5ID).with(answers{issuerList: "items: [{metadata: {name: dns}}]"}).want(t, line+" --cluster-issuer dns", "!error", "!cannot use")
	behind(albID).want(t, line+" --https acme", "!error", "cannot use certificates from HTTP-01")
	behind(albID).want(t, line+" --https off", "!error")
	behind(albID).want(t, line+" --zone localhost", "!error")

	issuer := func(solver string) answers {
		return behind(ciliumID).with(answers{issuerList: "items: [{metadata: {name: theirs}, spec: {acme: {solvers: [{http01: {ingress: {" + solver + "}}}]}}}]"})
	}
	issuer("").want(t, line, "uses Let's Encrypt")
	issuer("ingressTemplate: {metadata: {annotations: {ingress.cilium.io/loadbalancer-mode: shared}}}").want(t, line, "uses the issuer theirs")
	issuer("").with(answers{"/api/v1/namespaces/kube-system/configmaps/cilium-config": "data: {ingress-default-lb-mode: shared}"}).want(t, line, "uses the issuer theirs")
}

func TestUpgradeOnlyPrintsTheControllersSettings(t *testing.T) {
	for id, advice := range map[string]string{
		albID: `add alb.ingress.kubernetes.io/target-type: "ip"`, ciliumID: `add ingress.cilium.io/loadbalancer-mode: "shared"`, f5ID: "cannot use certificates from HTTP-01",
	} {
		at := installed(t).with(answers{classList + "/traefik": "spec: {controller: " + id + "}"})
		for _, line := range []string{"install", first, first + " --ingress-class traefik"} {
			at.wantAnnotations(t, line, nil)
			at.want(t, line, advice, "Nothing was changed", "!error")
		}
	}
}

func TestRoutesThatWereConfiguredWithoutTheChartGetNoAnnotations(t *testing.T) {
	at := behind(ciliumID).with(answers{
		ourRelease: revision{version: "0.4.0", values: "packages: {install: true}"}.list(t), anyCrossplane: "items: [{}]",

		"/apis/runtime.steading.dev/v1alpha1/clusterproviderconfigs": "items: [{spec: {platformCluster: {exposure: {zone: dev.example.com, ingress: {className: c}}}}}]",
	})
	at.want(t, "install --dry-run", `add ingress.cilium.io/loadbalancer-mode: "shared"`)
	at.wantAnnotations(t, behindController, nil)
}

func TestOnlyANewContextGetsAnnotations(t *testing.T) {
	c, a := behind(ciliumID).serve(t, "context add"), Addresses{Zone: "example.com", Targets: []string{"203.0.113.10"}}
	x, lines, err := a.Detect(t.Context(), c, nil)
	must(t, err)
	if x.Ingress.Annotations[ingresscontrollers.CiliumMode] != "shared" || len(lines) != 1 {
		t.Errorf("a new Context gets %+v and %q", x, lines)
	}
	existing := &runtimev1.Exposure{Zone: x.Zone, Ingress: x.Ingress}
	existing.Ingress.Annotations = nil
	x, lines, err = a.Detect(t.Context(), c, existing)
	must(t, err)
	if x.Ingress.Annotations != nil || !strings.Contains(lines[len(lines)-1], `"shared" to spec.ingress.annotations`) {
		t.Errorf("an existing Context gets %+v and %q", x, lines)
	}
}
