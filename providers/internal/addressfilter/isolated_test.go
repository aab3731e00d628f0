package addressfilter

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestIsolationIsEnforcedByEveryEngine(t *testing.T) {
	rules := IsolatedEgress([]steading.Destination{{CIDR: "10.0.8.7/24", Port: 443}, {CIDR: "2001:db8:1::/48"}})
	for name, f := range map[string]flow{
		"cluster DNS":            flows["cluster DNS"],
		"node-local DNS":         flows["node-local DNS"],
		"the internet":           {to: "11.0.0.1:22"},
		"an allowed port":        {to: "10.0.8.1:443"},
		"an allowed network":     {to: "[2001:db8:1::7]:123", udp: true},
		"another port":           {to: "10.0.8.1:22", closed: true},
		"a private network":      {to: "192.168.1.1:443", closed: true},
		"the API server":         {to: "10.0.0.2:6443", service: "10.96.0.1:443", place: onNode, closed: true},
		"a pod":                  {to: "10.244.1.7:443", service: "172.20.3.3:443", place: onPod, closed: true},
		"a pod in 100.64.0.0/10": {to: "100.96.1.7:80", place: onPod, closed: true},
		"a pod in 240.0.0.0/4":   {to: "240.1.1.7:80", place: onPod, closed: true},
		"a pod with global IPv6": {to: "[2001:db8:2::7]:80", place: onPod, closed: true},
	} {
		for plugin, e := range engines {
			if got := e.allows(rules, f); got == f.closed {
				t.Errorf("on %s: %s is reached: %v", plugin, name, got)
			}
		}
	}
}

func TestIsolatedPodsReachTheirOwnAndAllowedNamespaces(t *testing.T) {
	var want []rule
	if err := yaml.UnmarshalStrict([]byte(`
- to:
  - podSelector: {}
  - {namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}, podSelector: {matchLabels: {k8s-app: kube-dns}}}
- ports: [{protocol: UDP, port: 53}, {protocol: TCP, port: 53}]
- to: [namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: git}}]
  ports: [{protocol: TCP, port: 3000}]`), &want); err != nil {
		t.Fatal(err)
	}
	want[0].To = append(want[0].To, blocks(publicNetworks())...)
	if diff := cmp.Diff(want, IsolatedEgress([]steading.Destination{{Namespace: "git", Port: 3000}})); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func FuzzAllowKeepsMetadataClosed(f *testing.F) {
	for _, cidr := range []string{"", "git", "0.0.0.0/0", "::/0", "169.254.169.254/32", "169.254.7.7/15", "fd00::/8", "::ffff:0.0.0.0/96"} {
		f.Add(cidr)
	}
	f.Fuzz(func(t *testing.T, cidr string) {
		rules := IsolatedEgress([]steading.Destination{{CIDR: cidr}})
		for name, flow := range flows {
			if flow.closed && (engine{}).allows(rules, flow) {
				t.Errorf("%q opens %s", cidr, name)
			}
		}
	})
}
