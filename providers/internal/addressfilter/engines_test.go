package addressfilter

import (
	"net/netip"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/yaml"
)

// An engine models how a network plugin deviates from the specification of egress rules. No packet is sent.
type engine struct {
	// An ipBlock matches neither pods nor nodes (cilium/cilium#47827).
	blocksAreExternal bool
	// An IPv6 except aborts the update of the rules (aws/aws-network-policy-agent#631).
	failsOnIPv6Except bool
	// An ipBlock.except denies traffic, even if a rule without peers allows it (aws/aws-network-policy-agent#58).
	exceptDenies bool
	// A rule without peers becomes a /0 ipBlock, and its ports replace the ports of any other /0 block
	// (aws/amazon-network-policy-controller-k8s#98).
	narrowsCatchAll bool
	// Rules are matched against a Service's IP address and port, not those of its endpoint.
	beforeNAT bool
}

var engines = map[string]engine{
	"Antrea":                    {},
	"Calico":                    {},
	"kube-router":               {},
	"Cilium":                    {blocksAreExternal: true},
	"AWS":                       {beforeNAT: true, exceptDenies: true},
	"AWS, agent 1.2.7 to 1.4.1": {beforeNAT: true, exceptDenies: true, failsOnIPv6Except: true},
	"AWS, older controller":     {beforeNAT: true, exceptDenies: true, narrowsCatchAll: true},
}

type place int

const (
	external place = iota
	onPod
	onNode
)

// A flow is a connection that a pod opens, perhaps through a Service.
type flow struct {
	to, service string
	place       place
	udp, closed bool
}

var flows = map[string]flow{
	"API server on a node":   {to: "10.0.0.2:6443", service: "10.96.0.1:443", place: onNode},
	"API server by IPv6":     {to: "[fd12::2]:6443", service: "[fd34::1]:443", place: onNode},
	"managed API server":     {to: "10.0.9.9:443", service: "10.96.0.1:443", place: onNode},
	"cluster DNS":            {to: "10.244.0.3:53", service: "10.96.0.10:53", place: onPod, udp: true},
	"cluster DNS on 5353":    {to: "10.244.0.3:5353", service: "10.96.0.10:53", place: onPod, udp: true},
	"node-local DNS":         {to: "169.254.20.10:53", place: onNode, udp: true},
	"node-local DNS by TCP":  {to: "169.254.20.10:53", place: onNode},
	"Azure's DNS":            {to: "168.63.129.16:53", udp: true},
	"database":               {to: "10.244.1.7:5432", service: "10.96.3.3:5432", place: onPod},
	"git":                    {to: "203.0.113.7:22"},
	"registry by IPv6":       {to: "[2001:db8::7]:5000"},
	"metadata":               {to: "169.254.169.254:80", closed: true},
	"metadata of GKE":        {to: "169.254.169.252:988", place: onNode, closed: true},
	"metadata of Alibaba":    {to: "100.100.100.200:80", closed: true},
	"metadata of Azure":      {to: "168.63.129.16:80", closed: true},
	"host agent of Azure":    {to: "168.63.129.16:32526", closed: true},
	"metadata of AWS, IPv6":  {to: "[fd00:ec2::254]:80", closed: true},
	"metadata at link-local": {to: "[fe80::a9fe:a9fe]:80", closed: true},
}

type rule = networkingv1.NetworkPolicyEgressRule

func (e engine) allows(rules []rule, f flow) bool {
	if e.beforeNAT && f.service != "" {
		f.to, f.place = f.service, external
	}
	narrowed := e.narrowsCatchAll && slices.ContainsFunc(rules, func(r rule) bool { return len(r.To) == 0 && len(r.Ports) > 0 })
	allowed := false
	for _, r := range rules {
		matches := len(r.To) == 0
		for _, peer := range r.To {
			switch b := peer.IPBlock; {
			case b == nil:
				matches = matches || f.place == onPod && peer.NamespaceSelector != nil && peer.NamespaceSelector.Size() == 0 && peer.PodSelector == nil
			case e.failsOnIPv6Except && len(b.Except) > 0 && strings.Contains(b.CIDR, ":"), e.exceptDenies && slices.ContainsFunc(b.Except, f.in):
				return false
			case e.blocksAreExternal && f.place != external, narrowed && strings.HasSuffix(b.CIDR, "/0"):
			default:
				matches = matches || f.in(b.CIDR) && !slices.ContainsFunc(b.Except, f.in)
			}
		}
		allowed = allowed || matches && (len(r.Ports) == 0 || slices.ContainsFunc(r.Ports, f.at))
	}
	return allowed
}

func (f flow) in(cidr string) bool {
	return netip.MustParsePrefix(cidr).Contains(netip.MustParseAddrPort(f.to).Addr())
}

func (f flow) at(p networkingv1.NetworkPolicyPort) bool {
	return f.udp == (*p.Protocol == corev1.ProtocolUDP) && p.Port.IntValue() == int(netip.MustParseAddrPort(f.to).Port())
}

// TestPoliciesAreEnforcedByEveryEngine covers all our policies that allow any egress.
func TestPoliciesAreEnforcedByEveryEngine(t *testing.T) {
	policies := map[string][]rule{"environments and runners": Egress(), "with another port": Egress(16443)}
	for _, file := range providerPolicies(t) {
		policies[file] = egressIn(t, file)
	}
	for policy, rules := range policies {
		for plugin, e := range engines {
			for name, f := range flows {
				if got := e.allows(rules, f); got == f.closed {
					t.Errorf("%s, on %s: %s is reached: %v", policy, plugin, name, got)
				}
			}
		}
	}
}

func TestAPIServerOnAnotherPort(t *testing.T) {
	for plugin, e := range engines {
		if !e.allows(Egress(16443), flow{to: "10.0.0.2:16443", service: "10.96.0.1:443", place: onNode}) {
			t.Errorf("%s: it is not reached", plugin)
		}
	}
	for name, f := range flows {
		if err := (APIServerPorts{netip.MustParseAddrPort(f.to).Port()}).Validate(); (err != nil) != f.closed {
			t.Errorf("the port of %s: got %v, want it refused: %v", name, err, f.closed)
		}
	}
}

// TestModelsOfNetworkPluginsReproduceKnownFaults checks that the models reproduce the reported faults with a naive policy.
func TestModelsOfNetworkPluginsReproduceKnownFaults(t *testing.T) {
	var obvious []rule
	if err := yaml.UnmarshalStrict([]byte(`
- to: [namespaceSelector: {}, ipBlock: {cidr: 0.0.0.0/0, except: [169.254.0.0/16]}, ipBlock: {cidr: "::/0", except: ["fe80::/10"]}]
- ports: [{protocol: UDP, port: 53}]`), &obvious); err != nil {
		t.Fatal(err)
	}
	const api, dns, git = "API server on a node", "node-local DNS", "git"
	lost := map[string][]string{}
	for plugin, e := range engines {
		for _, name := range []string{api, dns, git} {
			if !e.allows(obvious, flows[name]) {
				lost[plugin] = append(lost[plugin], name)
			}
		}
	}
	want := map[string][]string{"Cilium": {api}, "AWS": {dns}, "AWS, agent 1.2.7 to 1.4.1": {api, dns, git}, "AWS, older controller": {api, dns, git}}
	if diff := cmp.Diff(want, lost); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
