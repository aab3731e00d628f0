package names

import (
	"math/rand/v2"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/util/validation"
)

// Users save links, so these hostnames must never change.
func TestFlatHosts(t *testing.T) {
	long := "shop-" + strings.Repeat("x", 37)
	for _, tc := range []struct{ service, environment, want string }{
		{"web", "shop", "web--acme-shop.example.com"},
		{"a--b", "shop-pr-7", "a--b--acme-shop-pr-7.example.com"},
		{"xn", "shop", "xnzzecpb--acme-shop.example.com"},
		{"the-longest-name-of-a-service", long, "thelongestnameonzdf3o--acmeshopxxxxxxxxxxxxxxxx2vwzmpfxjmd2pczv.example.com"},
	} {
		if got := FlatHost(tc.service, "acme", tc.environment, "example.com"); got != tc.want {
			t.Errorf("got %s, want %s", got, tc.want)
		}
	}
}

func TestFlatHostsFitAndBelongToOneEnvironment(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	// Use a small alphabet, so that the generated names are similar and likely to expose collisions.
	word := func(most int, joints ...string) string {
		name := "a"
		for n := random.IntN(most); len(name) < n-2; {
			name += joints[random.IntN(len(joints))] + []string{"a", "a", "a", "b"}[random.IntN(4)]
		}
		return name
	}
	hosts, environments := map[string]string{}, map[string]bool{}
	for range 1500 {
		service, tenant, environment := word(30, "", "-", "--"), word(20, ""), word(42, "", "-")
		host, owner := FlatHost(service, tenant, environment, "zone"), Environment(tenant, environment)
		if problems := validation.IsDNS1123Label(strings.TrimSuffix(host, ".zone")); len(problems) > 0 || !strings.HasSuffix(host, FlatHostSuffix(tenant, environment, "zone")) {
			t.Fatalf("%s of %s has the host %s: %v", service, owner, host, problems)
		}
		hosts[host], environments[owner] = owner, true
	}
	for host, owner := range hosts {
		for other := range environments {
			if len(other) <= longestEnvironment || other == owner || random.IntN(20) == 0 {
				if IsFlatHostOf(host, other) != (other == owner) {
					t.Fatalf("host %s of %s is taken for one of %s, or not for its own", host, owner, other)
				}
			}
		}
	}
}
