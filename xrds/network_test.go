package xrds_test

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/yaml"
)

func TestAllowlistsThatCannotBeEnforcedAreRejected(t *testing.T) {
	const (
		pool   = "forgejo: {url: 'https://git.example', scope: {instance: {}}, tokenSecretRef: {name: t}}, labels: [a], jobNamespace: ci, "
		pod    = "pod: {template: {spec: {containers: [{name: job, image: a}]}}}, "
		secret = "credential: {secretKeyRef: {name: a, key: b}}"
	)
	hosts := func(list string) string { return "network: {isolated: true, egress: {hosts: [" + list + "]}}" }
	all := checkers(t)
	for _, tc := range []struct{ kind, spec, want string }{
		{"Environment", "type: runtime, " + hosts("{name: '*.a.example'}, {name: b.example, ports: [22, 443], at: [10.0.0.0/8], "+secret+"}"), ""},
		{"Environment", "type: runtime, network: {egress: {}}", "set 'isolated: true'"},
		{"Environment", "type: runtime, docker: {enabled: true}, " + hosts(""), "docker is privileged"},
		{"Environment", "type: runtime, " + hosts("{name: 10.0.8.7}"), "an IP address belongs in network.allow"},
		{"Environment", "type: runtime, " + hosts("{name: '*.com'}"), "write a hostname"},
		{"Environment", "type: runtime, " + hosts("{name: '*.a.example', ports: [22]}"), "only ports 80 and 443"},
		{"Environment", "type: runtime, " + hosts("{name: '*.a.example', "+secret+"}"), "cannot be sent to a wildcard"},
		{"Environment", "type: runtime, " + hosts("{name: a.example, ports: [80], "+secret+"}"), "only to HTTPS requests"},
		{"Environment", "type: runtime, " + hosts("{name: a.example, credential: {secretKeyRef: {name: a, key: b}, header: Host}}"), "HTTP itself uses this header"},
		{"Tenant", "network: {required: true, default: {isolated: true, egress: {}}, limit: {presets: [npm]}}", ""},
		{"Tenant", "network: {default: {}}", "must restrict the network"},
		{"Tenant", "network: {default: {isolated: true}, limit: {}}", "set 'required: true'"},
		{"Tenant", "network: {required: true, default: {isolated: true}, limit: {presets: [npm]}}", "needs an allowlist by default"},
		{"RunnerPool", pool + pod + hosts("{name: a.example}"), ""},
		{"RunnerPool", pool + pod + hosts("{name: a.example, "+secret+"}"), "neither credential nor inspect"},
		{"RunnerPool", pool + "engine: {image: a}, network: {isolated: true}", "only runners in pods without docker"},
	} {
		var claim map[string]any
		if err := yaml.Unmarshal([]byte("{metadata: {name: a}, spec: {"+tc.spec+"}}"), &claim); err != nil {
			t.Fatal(err)
		}
		err := all[tc.kind].check(claim, nil)
		if (err == nil) != (tc.want == "") || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got %v, want %q", tc.spec, err, tc.want)
		}
	}
}

// Crossplane turns a non-atomic object into null when it loses its last field. Removing the last host would then remove the allowlist.
func TestAnAllowlistCanLoseItsLastHost(t *testing.T) {
	egress := checkers(t)["Environment"].schema.Properties["spec"].Properties["network"].Properties["egress"]
	if egress.XMapType == nil || *egress.XMapType != "atomic" {
		t.Error("spec.network.egress is not atomic")
	}
}
