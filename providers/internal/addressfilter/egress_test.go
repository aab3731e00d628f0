package addressfilter

import (
	"net/netip"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"

	"github.com/steading-dev/steading/internal/publicnet"
)

// reached reports whether pods can reach an IP address on any port.
func reached(rules []networkingv1.NetworkPolicyEgressRule, a netip.Addr) bool {
	in := func(cidr string) bool { return netip.MustParsePrefix(cidr).Contains(a) }
	for _, r := range rules {
		if len(r.Ports) > 0 {
			continue
		}
		for _, to := range r.To {
			if to.IPBlock != nil && in(to.IPBlock.CIDR) && !slices.ContainsFunc(to.IPBlock.Except, in) {
				return true
			}
		}
	}
	return false
}

func TestPodsDoNotReachMetadataServices(t *testing.T) {
	for a, want := range map[string]bool{
		"203.0.113.7": true, "10.0.0.7": true, "169.253.255.255": true, "100.100.100.201": true, "168.63.129.15": true, "2001:db8::7": true, "fd00:ec2::253": true,
		"169.254.169.254": false, "169.254.170.2": false, "100.100.100.200": false, "168.63.129.16": false, "fd00:ec2::254": false, "fe80::a9fe:a9fe": false,
	} {
		if got := reached(Egress(), netip.MustParseAddr(a)); got != want {
			t.Errorf("%s is reached: got %v, want %v", a, got, want)
		}
	}
}

// TestPodsReachTheAddressesThatClaimsMayName checks that the addresses that claims may name and the addresses that pods can reach follow
// the same list.
func TestPodsReachTheAddressesThatClaimsMayName(t *testing.T) {
	for _, a := range publicnet.MetadataServices {
		if reached(Egress(), a) {
			t.Errorf("pods reach %s, which no claim may name", a)
		}
	}
	for _, p := range linkLocal {
		if err := (Policy{}).Check(p.Addr().Next()); err == nil {
			t.Errorf("a claim may name addresses in %s, which pods do not reach", p)
		}
	}
}

// TestOnlyBlockedAddressesAreExcluded tries an address in each network that borders on a closed one.
func TestOnlyBlockedAddressesAreExcluded(t *testing.T) {
	rules := Egress()
	for _, closed := range append([]netip.Addr{linkLocal[0].Addr(), linkLocal[1].Addr()}, publicnet.MetadataServices...) {
		for bit := range closed.BitLen() {
			raw := closed.AsSlice()
			raw[bit/8] ^= 1 << (bit % 8)
			a, _ := netip.AddrFromSlice(raw)
			if got := reached(rules, a); got == a.IsLinkLocalUnicast() {
				t.Errorf("%s is reached: %v", a, got)
			}
		}
	}
}

func TestOnlyDNSAndAPIServersAreOpenEverywhere(t *testing.T) {
	want := []rule{{Ports: []networkingv1.NetworkPolicyPort{port("UDP", 53), port("TCP", 53), port("TCP", 443), port("TCP", 6443)}}}
	if diff := cmp.Diff(want, slices.DeleteFunc(Egress(), func(r rule) bool { return len(r.To) > 0 })); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
