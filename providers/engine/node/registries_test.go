package node

import (
	"net/netip"
	"testing"
)

// The test calls only the dialer's Control function, and opens no connection.
func TestATenantsNodeGetsNoImageFromAPrivateAddress(t *testing.T) {
	a := access{ofTenant: true}
	a.policy.Allowed = []netip.Prefix{netip.MustParsePrefix("10.1.0.0/16")}
	for ip, refused := range map[string]bool{
		"10.0.0.1": true, "100.64.0.1": true, "[fd12::1]": true, "[::ffff:10.0.0.1]": true, "[64:ff9b::a00:1]": true, "127.0.0.1": true,
		"10.1.0.1": false, "203.0.113.7": false,
	} {
		if err := a.registryDialer().Control("tcp", ip+":443", nil); (err != nil) != refused {
			t.Errorf("%s: got %v", ip, err)
		}
	}
	if err := (access{}).registryDialer().Control("tcp", "10.0.0.1:443", nil); err != nil {
		t.Errorf("an operator's node: got %v", err)
	}
}
