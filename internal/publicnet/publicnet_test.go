package publicnet

import (
	"net/netip"
	"testing"
)

func TestOnlyPublicIPv4AddressesArePublic(t *testing.T) {
	for text, want := range map[string]bool{
		"198.20.0.1": true, "::ffff:198.20.0.1": true,
		"127.0.0.1": false, "10.1.2.3": false, "::ffff:10.1.2.3": false, "169.254.0.1": false, "100.64.0.1": false, "::1": false, "2001:db8::1": false,
	} {
		if got := Contains(netip.MustParseAddr(text)); got != want {
			t.Errorf("%s: got %t", text, got)
		}
	}
	for _, a := range MetadataServices {
		if Contains(a) {
			t.Errorf("%s is public", a)
		}
	}
}
