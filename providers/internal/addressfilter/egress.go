package addressfilter

import (
	"fmt"
	"net/netip"
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/internal/publicnet"
)

// linkLocal holds the link-local networks, in which most clouds have their metadata services.
var linkLocal = []netip.Prefix{netip.MustParsePrefix("169.254.0.0/16"), netip.MustParsePrefix("fe80::/10")}

// metadataPorts are the ports of cloud metadata services. All clouds use 80, Google also uses 987, 988 and 8080, and Azure also uses 32526.
var metadataPorts = []uint16{80, 987, 988, 8080, 32526}

// APIServerPorts are TCP ports that API servers listen on, in addition to 443 and 6443.
type APIServerPorts []uint16

// Validate rejects ports that cannot be opened for every IP address.
func (ports APIServerPorts) Validate() error {
	for _, p := range ports {
		if p == 0 || slices.Contains(metadataPorts, p) {
			return fmt.Errorf("cannot allow egress on port %d to all IP addresses: specify a port above 0 that is not one of the metadata service ports %v", p, metadataPorts)
		}
	}
	return nil
}

// Egress returns rules that let pods reach everything except the metadata services, where clouds expose the credentials of their nodes.
//
// The rules use the only form that all common network plugins interpret alike; engines_test.go models their differences. Cilium matches
// neither pods nor nodes by IP address, so pods are matched by a selector, and the API server by a rule without peers. The AWS VPC CNI
// mishandles ipBlock.except and /0 networks, so the open networks are listed explicitly. The DNS port is open for every IP address, since a
// node's DNS cache has a link-local address.
func Egress(apiServerPorts ...uint16) []networkingv1.NetworkPolicyEgressRule {
	peers := append([]networkingv1.NetworkPolicyPeer{{NamespaceSelector: &metav1.LabelSelector{}}}, blocks(openNetworks())...)
	ports := []networkingv1.NetworkPolicyPort{port(corev1.ProtocolUDP, 53)}
	for _, p := range append([]uint16{53, 443, 6443}, apiServerPorts...) {
		ports = append(ports, port(corev1.ProtocolTCP, p))
	}
	return []networkingv1.NetworkPolicyEgressRule{{To: peers}, {Ports: ports}}
}

// Within returns the peers of [Egress] that are in these networks, or all of them if no network is given.
func Within(cidrs []string) ([]networkingv1.NetworkPolicyPeer, error) {
	if len(cidrs) == 0 {
		return Egress()[0].To, nil
	}
	var common []string
	for _, cidr := range cidrs {
		given, err := netip.ParsePrefix(cidr)
		if err != nil {
			return nil, err
		}
		for _, network := range openNetworks() {
			switch open := netip.MustParsePrefix(network); {
			case !open.Overlaps(given):
			case open.Bits() > given.Bits():
				common = append(common, network)
			default:
				common = append(common, given.Masked().String())
			}
		}
	}
	if len(common) == 0 { // Fail: a rule without peers would allow every IP address.
		return nil, fmt.Errorf("%v has only link-local addresses and metadata services, which pods may not reach", cidrs)
	}
	return blocks(common), nil
}

func port(protocol corev1.Protocol, number uint16) networkingv1.NetworkPolicyPort {
	return networkingv1.NetworkPolicyPort{Protocol: &protocol, Port: new(intstr.FromInt32(int32(number)))}
}

func blocks(cidrs []string) []networkingv1.NetworkPolicyPeer {
	peers := make([]networkingv1.NetworkPolicyPeer, len(cidrs))
	for i, cidr := range cidrs {
		peers[i].IPBlock = &networkingv1.IPBlock{CIDR: cidr}
	}
	return peers
}

func metadataNetworks() []netip.Prefix {
	closed := slices.Clone(linkLocal)
	for _, a := range publicnet.MetadataServices {
		closed = append(closed, netip.PrefixFrom(a, a.BitLen()))
	}
	return closed
}

var openNetworks = sync.OnceValue(func() []string {
	closed := metadataNetworks()
	return append(without(netip.MustParsePrefix("0.0.0.0/0"), closed), without(netip.MustParsePrefix("::/0"), closed)...)
})

// without returns the fewest CIDRs that cover network minus the closed prefixes.
func without(network netip.Prefix, closed []netip.Prefix) []string {
	if slices.ContainsFunc(closed, func(c netip.Prefix) bool { return c.Bits() <= network.Bits() && c.Overlaps(network) }) {
		return nil
	}
	if !slices.ContainsFunc(closed, network.Overlaps) {
		return []string{network.String()}
	}
	bits, raw := network.Bits(), network.Addr().AsSlice()
	raw[bits/8] |= 0x80 >> (bits % 8)
	upper, _ := netip.AddrFromSlice(raw)
	return append(without(netip.PrefixFrom(network.Addr(), bits+1), closed), without(netip.PrefixFrom(upper, bits+1), closed)...)
}
