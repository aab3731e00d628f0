package addressfilter

import (
	"strings"
	"testing"
)

func TestWithinExcludesMetadataServices(t *testing.T) {
	for networks, want := range map[string]string{
		"192.0.2.7/32 2001:db8::/32": "192.0.2.7/32 2001:db8::/32",
		"192.0.2.7/24":               "192.0.2.0/24",
		"169.254.0.0/15":             "169.255.0.0/16",
		"169.254.1.0/24":             "",
		"bucket.example":             "",
	} {
		peers, err := Within(strings.Fields(networks))
		var have []string
		for _, p := range peers {
			have = append(have, p.IPBlock.CIDR)
		}
		if strings.Join(have, " ") != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %v (%v), want %q", networks, have, err, want)
		}
	}
}
