// Package subnet reserves the IP addresses of a real node. It imports no other module, so make up can check the network before it compiles.
package subnet

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/local/internal/flock"
	"github.com/steading-dev/steading/local/toolchain"
)

// A node's network is 10.N.0.0/16, with N in this range.
const (
	firstSubnet = 180
	lastSubnet  = 249
)

// A Subnet holds the IP addresses of one node's veth pair, pods and Services. A file lock reserves it until it is released or this process
// exits.
type Subnet struct {
	n    int
	held *os.File
}

// Numbered returns the subnet 10.n.0.0/16 without reserving it.
func Numbered(n int) *Subnet { return &Subnet{n: n} }

// Possible returns every network that a node may get.
func Possible() []netip.Prefix {
	var all []netip.Prefix
	for n := firstSubnet; n <= lastSubnet; n++ {
		all = append(all, netip.MustParsePrefix(Numbered(n).All()))
	}
	return all
}

// subnetBits is the prefix length of a node's network.
const subnetBits = 16

// New reserves a network for a node on this machine.
func New(warn func(string)) (*Subnet, error) {
	routes, err := ReadRoutes("/proc/net/route")
	if err != nil {
		return nil, fmt.Errorf("cannot reserve a network for the node: %w", err)
	}
	s, err := Choose(routes, warn)
	if err != nil {
		return nil, fmt.Errorf("cannot reserve a network for the node: %w", err)
	}
	return s, nil
}

// Choose reserves a network, preferably one that overlaps no route. Otherwise it reserves one inside a wider route, such as a VPN's
// 10.0.0.0/8. That works because the node's more specific route takes precedence.
func Choose(routes []netip.Prefix, warn func(string)) (*Subnet, error) {
	// Ignore routes wider than a /8. They are default routes, or the two halves of a default route that VPNs add.
	routes = slices.DeleteFunc(slices.Clone(routes), func(r netip.Prefix) bool { return r.Bits() < 8 })
	s, err := reserveSubnet(routes)
	if !errors.Is(err, errNoSubnet) {
		return s, err
	}
	s, err = reserveSubnet(slices.DeleteFunc(routes, func(r netip.Prefix) bool { return r.Bits() < subnetBits }))
	if err == nil {
		warn("Warning: the node's network " + s.All() + " overlaps a wider route, such as a VPN's. Other hosts in the overlapping range are unreachable until `make down`.")
	}
	return s, err
}

var errNoSubnet = fmt.Errorf("every subnet from 10.%d.0.0/16 to 10.%d.0.0/16 overlaps a route on this machine. Disconnect the VPN, or run `make up NODE=docker`", firstSubnet, lastSubnet)

// reserveSubnet locks the first free network that overlaps none of the routes.
func reserveSubnet(routes []netip.Prefix) (*Subnet, error) {
	dir, err := toolchain.CacheDir("subnets")
	if err != nil {
		return nil, err
	}
	for n := firstSubnet; n <= lastSubnet; n++ {
		s := Numbered(n)
		if s.overlaps(routes) {
			continue
		}
		s.held, err = flock.TryUnkept(filepath.Join(dir, strconv.Itoa(n)))
		if errors.Is(err, flock.ErrLocked) {
			continue
		}
		if err != nil {
			return nil, err
		}
		return s, nil
	}
	return nil, errNoSubnet
}

// Release makes the subnet available to other nodes.
func (s *Subnet) Release() { _ = s.held.Close() }

func (s *Subnet) address(third, fourth int) string {
	return fmt.Sprintf("10.%d.%d.%d", s.n, third, fourth)
}

// All returns the network that contains all of the node's IP addresses.
func (s *Subnet) All() string { return s.address(0, 0) + "/16" }

// Machine returns the IP address of the machine's end of the veth pair.
func (s *Subnet) Machine() string { return s.address(255, 1) }

// Node returns the IP address of the node's end of the veth pair.
func (s *Subnet) Node() string { return s.address(255, 2) }

// Pods returns the network of the node's pods.
func (s *Subnet) Pods() string { return s.address(0, 0) + "/20" }

// Services returns the network of the cluster's Services.
func (s *Subnet) Services() string { return s.address(128, 0) + "/20" }

// API returns the IP address of the Service "kubernetes", which is always the first in the Service range.
func (s *Subnet) API() string { return s.address(128, 1) }

// DNS returns the IP address of CoreDNS.
func (s *Subnet) DNS() string { return s.address(128, 10) }

// Uplink returns the network between the node and slirp4netns.
func (s *Subnet) Uplink() string { return s.address(254, 0) + "/24" }

// UplinkDNS returns the IP address at which slirp4netns serves DNS.
func (s *Subnet) UplinkDNS() string { return s.address(254, 3) }

// Second returns the two ends of the link to a second node, and the network of that node's pods.
func (s *Subnet) Second() (gateway, node, pods string) {
	return s.address(253, 1), s.address(253, 2), s.address(16, 0) + "/20"
}

// Link names the machine's end of the veth pair.
func (s *Subnet) Link() string { return "steading" + strconv.Itoa(s.n) }

// Up returns nil once the machine's end of the veth pair has its address.
func (s *Subnet) Up(context.Context) error {
	i, err := net.InterfaceByName(s.Link())
	if err != nil {
		return err
	}
	addresses, err := i.Addrs()
	if err != nil {
		return err
	}
	for _, a := range addresses {
		if strings.HasPrefix(a.String(), s.Machine()+"/") {
			return nil
		}
	}
	return fmt.Errorf("interface %s has no address yet", s.Link())
}

// overlaps reports whether any of the routes overlaps the subnet. This also detects a node that was started with another home directory,
// whose lock files this process does not see.
func (s *Subnet) overlaps(routes []netip.Prefix) bool {
	return slices.ContainsFunc(routes, netip.MustParsePrefix(s.All()).Overlaps)
}

// ReadRoutes returns the destinations in /proc/net/route. The columns are interface, destination, gateway, flags, three counters and mask.
// Addresses are little-endian hexadecimal.
func ReadRoutes(path string) ([]netip.Prefix, error) {
	b, err := os.ReadFile(path) //nolint:gosec // The path names the kernel's routing table.
	if err != nil {
		return nil, err
	}
	var routes []netip.Prefix
	for line := range strings.Lines(string(b)) {
		f := strings.Fields(line)
		if len(f) < 8 || f[0] == "Iface" {
			continue
		}
		to, err := strconv.ParseUint(f[1], 16, 32)
		if err != nil {
			return nil, fmt.Errorf("cannot read %s: %w", path, err)
		}
		mask, err := strconv.ParseUint(f[7], 16, 32)
		if err != nil {
			return nil, fmt.Errorf("cannot read %s: %w", path, err)
		}
		ones, _ := net.IPMask(littleEndian(mask)).Size()
		address, _ := netip.AddrFromSlice(littleEndian(to))
		routes = append(routes, netip.PrefixFrom(address, ones))
	}
	return routes, nil
}

func littleEndian(n uint64) []byte {
	return []byte{byte(n), byte(n >> 8), byte(n >> 16), byte(n >> 24)} //nolint:gosec // G115: the truncation is intended.
}
