package runnerobjects

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
)

func behindProxy(p *v1alpha1.RunnerInstanceParameters) {
	p.Config.Restriction = &v1alpha1.NetworkRestriction{Nameserver: "10.96.0.9", CheckImage: "agent"}
}

func TestARestrictedPodUsesItsPoolsPolicyAndProxy(t *testing.T) {
	j, err := job(instance(t, pod(t, "spec: {dnsPolicy: Default, containers: [{name: job, image: node}]}"), behindProxy), "uuid")
	if err != nil {
		t.Fatal(err)
	}
	p := j.Spec.Template
	if p.Labels[names.LabelRestricted] != "acme-linux" || p.Spec.DNSConfig.Nameservers[0] != "10.96.0.9" || p.Spec.InitContainers[0].Name != names.NetworkCheckContainer {
		t.Errorf("got %+v", p)
	}
}

func TestARestrictedPodCannotBypassNetworkPolicies(t *testing.T) {
	for template, want := range map[string]string{
		"spec: {hostNetwork: true, containers: [{name: job, image: node}]}":                                             "host",
		"spec: {containers: [{name: job, image: node, securityContext: {capabilities: {add: [NET_ADMIN]}}}]}":           "baseline",
		"{metadata: {annotations: {k8s.v1.cni.cncf.io/networks: lan}}, spec: {containers: [{name: job, image: node}]}}": "networks",
	} {
		if _, err := job(instance(t, pod(t, template), behindProxy), "uuid"); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", template, err, want)
		}
	}
}
