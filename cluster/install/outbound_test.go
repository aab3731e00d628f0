package install

import (
	"strings"
	"testing"
)

func TestOutboundValuesConfigureTheCAAndProxyOfEveryProcess(t *testing.T) {
	const values = `
packages: {install: true}
outbound: {caBundle: "-----BEGIN CERTIFICATE-----\nAAAA", proxy: "http://proxy:3128", noProxy: [.corp]}
runtimes: {provider-runtime: {caBundle: registries}}
login: {url: "https://login.example.com", issuer: "https://id.example.com", clientID: a, clientSecretName: b}`
	const config = "pkg.crossplane.io/v1beta1 DeploymentRuntimeConfig  provider-"
	files, err := renderFiles(loadChart(t), values)
	if err != nil {
		t.Fatal(err)
	}
	objects, err := byIdentity([]byte(files["steading/templates/install.yaml"] + "\n---\n" + files["steading/templates/login.yaml"] + "\n---\n" + files["steading/templates/outbound.yaml"]))
	if err != nil {
		t.Fatal(err)
	}
	for id, folders := range map[string]string{
		config + "backup": "", config + "engine": "", config + "forgejo": "", config + "runtime": "/etc/steading/ca:",
		"apps/v1 Deployment steading-system steading-login": "",
	} {
		for _, want := range []string{
			"name: HTTPS_PROXY value: http://proxy:3128", "$(KUBERNETES_SERVICE_HOST),.corp", "name: steading-outbound", "steading.dev/ca-bundle:",
			"name: SSL_CERT_DIR value: " + folders + "/etc/steading/outbound", "mountPath: /etc/steading/outbound",
		} {
			if got := oneLine(t, objects[id]); strings.Count(got, want) != 1 {
				t.Errorf("want %q once in %s:\n%s", want, id, got)
			}
		}
	}
	for _, namespace := range []string{"crossplane-system", "steading-system"} {
		if got := oneLine(t, objects["v1 ConfigMap "+namespace+" steading-outbound"]); !strings.Contains(got, "AAAA") {
			t.Errorf("%s has %s", namespace, got)
		}
	}
	_, plan := hook(t, loadChart(t), values)
	for _, s := range plan.Settings {
		if !strings.Contains(oneLine(t, s.Given), "proxy: http://proxy:3128") {
			t.Errorf("provider %s is given %v", s.Provider, s.Given)
		}
	}
	if _, err := renderFiles(loadChart(t), "outbound: {proxy: 'http://jane:secret@proxy'}"); err == nil {
		t.Error("a proxy with a password is accepted")
	}
}
