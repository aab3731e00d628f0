package subnet

import (
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// routeTable is in the kernel's format, with a default route, a network route, a host route, and the route through a node's veth pair.
const routeTable = `Iface	Destination	Gateway 	Flags	RefCnt	Use	Metric	Mask		MTU	Window	IRTT
eth0	00000000	010200C0	0003	0	0	0	00000000	0	0	0
eth0	000200C0	00000000	0001	0	0	0	00FFFFFF	0	0	0
tun0	05B5B40A	00000000	0005	0	0	0	FFFFFFFF	0	0	0
steading190	0000BE0A	02FFBE0A	0003	0	0	0	0000FFFF	0	0	0
`

func TestReadRoutes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "route")
	if err := os.WriteFile(path, []byte(routeTable), 0o600); err != nil {
		t.Fatal(err)
	}
	got, err := ReadRoutes(path)
	if err != nil {
		t.Fatal(err)
	}
	want := []netip.Prefix{
		netip.MustParsePrefix("0.0.0.0/0"),
		netip.MustParsePrefix("192.0.2.0/24"),
		netip.MustParsePrefix("10.180.181.5/32"),
		netip.MustParsePrefix("10.190.0.0/16"),
	}
	if diff := cmp.Diff(want, got, cmp.Comparer(func(a, b netip.Prefix) bool { return a == b })); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}

func TestSubnetsKeepClearOfRoutes(t *testing.T) {
	routes := []netip.Prefix{
		netip.MustParsePrefix("10.180.3.0/24"),
		netip.MustParsePrefix("10.184.0.0/13"),
		netip.MustParsePrefix("10.181.0.0/16"),
	}
	cases := map[string]struct {
		n    int
		want bool
	}{
		"a route into it":                 {n: 180, want: true},
		"the node of another home folder": {n: 181, want: true},
		"no route leads to it":            {n: 183, want: false},
		"a route around it":               {n: 185, want: true},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if got := (&Subnet{n: tc.n}).overlaps(routes); got != tc.want {
				t.Errorf("overlaps: %t, want %t", got, tc.want)
			}
		})
	}
}

func TestTwoNodesHaveTwoSubnets(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	first, err := New(func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	second, err := New(func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer second.Release()
	if first.All() == second.All() {
		t.Errorf("both have %s", first.All())
	}
	first.Release()
	third, err := New(func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	defer third.Release()
	if third.All() != first.All() {
		t.Errorf("what was released is not used again: got %s, want %s", third.All(), first.All())
	}
}

func TestWithoutAnyNetworkTheErrorNamesDocker(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	var routes []netip.Prefix
	for n := firstSubnet; n <= lastSubnet; n++ {
		routes = append(routes, netip.MustParsePrefix((&Subnet{n: n}).Pods()))
	}
	if _, err := Choose(routes, func(string) {}); err == nil || !strings.Contains(err.Error(), "NODE=docker") {
		t.Errorf("got error %v", err)
	}
}
