package egressproxy

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestClientsReachOnlyTheEgressProxyAndNotTheCorporateProxy(t *testing.T) {
	p := Proxy{Name: "acme-dev", Network: steading.Network{Egress: &steading.Egress{}}, Outbound: steading.Outbound{Proxy: "http://10.0.8.7:3128"}}
	rules := p.ClientRules()
	if len(rules) != 1 {
		t.Fatalf("the rules are %+v", rules)
	}
	if diff := cmp.Diff([]networkingv1.NetworkPolicyPeer{p.Peer()}, rules[0].To); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
