package local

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
)

// A node's network is 10.N.0.0/16, with N in this range.
const (
	firstSubnet = 180
	lastSubnet  = 249
)

// A subnet holds the IP addresses of one node's veth pair, pods and Services. A file lock reserves it until it is released or this process
// exits.
type subnet struct {
	n    int
	held *os.File
}

// subnetBits is the prefix length of a node's network.
const subnetBits = 16

// newSubnet reserves a network for a node on this machine.
func newSubnet(warn func(string)) (*subnet, error) {
	routes, err := readRoutes("/proc/net/route")
	if err != nil {
		return nil, fmt.Errorf("cannot reserve a network for the node: %w", err)
	}
	s, err := chooseSubnet(routes, warn)
	if err != nil {
		return nil, fmt.Errorf("cannot reserve a network for the node: %w", err)
	}
	return s, nil
}

// chooseSubnet reserves a network, preferably one that overlaps no route. Otherwise it reserves one inside a wider route, such as a VPN's
// 10.0.0.0/8. That works because the node's more specific route takes precedence.
func chooseSubnet(routes []netip.Prefix, warn func(string)) (*subnet, error) {
	// Ignore routes wider than a /8. They are default routes, or the two halves of a default route that VPNs add.
	routes = slices.DeleteFunc(slices.Clone(routes), func(r netip.Prefix) bool { return r.Bits() < 8 })
	s, err := reserveSubnet(routes)
	if !errors.Is(err, errNoSubnet) {
		return s, err
	}
	s, err = reserveSubnet(slices.DeleteFunc(routes, func(r netip.Prefix) bool { return r.Bits() < subnetBits }))
	if err == nil {
		warn("Warning: the node's network " + s.all() + " overlaps a wider route, such as a VPN's. Other hosts in the overlapping range are unreachable until `make down`.")
	}
	return s, err
}

var errNoSubnet = fmt.Errorf("every subnet from 10.%d.0.0/16 to 10.%d.0.0/16 overlaps a route on this machine. Disconnect the VPN, or run `make up NODE=docker`", firstSubnet, lastSubnet)

// reserveSubnet locks the first free network that overlaps none of the routes.
func reserveSubnet(routes []netip.Prefix) (*subnet, error) {
	dir, err := CacheDir("subnets")
	if err != nil {
		return nil, err
	}
	for n := firstSubnet; n <= lastSubnet; n++ {
		s := &subnet{n: n}
		if s.overlaps(routes) {
			continue
		}
		s.held, err = flock.Try(filepath.Join(dir, strconv.Itoa(n)))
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

func (s *subnet) release() { _ = s.held.Close() }

func (s *subnet) address(third, fourth int) string {
	return fmt.Sprintf("10.%d.%d.%d", s.n, third, fourth)
}

func (s *subnet) all() string { return s.address(0, 0) + "/16" }

// machine and node are the addresses of the two ends of the veth pair.
func (s *subnet) machine() string { return s.address(255, 1) }
func (s *subnet) node() string    { return s.address(255, 2) }

func (s *subnet) pods() string     { return s.address(0, 0) + "/20" }
func (s *subnet) services() string { return s.address(128, 0) + "/20" }

// api returns the IP address of the Service "kubernetes", which is always the first in the Service range. dns returns the IP address of
// CoreDNS.
func (s *subnet) api() string { return s.address(128, 1) }
func (s *subnet) dns() string { return s.address(128, 10) }

// uplink returns the network between the node and slirp4netns. uplinkDNS returns the IP address at which slirp4netns serves DNS.
func (s *subnet) uplink() string    { return s.address(254, 0) + "/24" }
func (s *subnet) uplinkDNS() string { return s.address(254, 3) }

// second returns the two ends of the link to a second node, and the network of that node's pods.
func (s *subnet) second() (gateway, node, pods string) {
	return s.address(253, 1), s.address(253, 2), s.address(16, 0) + "/20"
}

// link names the machine's end of the veth pair.
func (s *subnet) link() string { return "steading" + strconv.Itoa(s.n) }

// up returns nil once the machine's end of the veth pair has its address.
func (s *subnet) up(context.Context) error {
	i, err := net.InterfaceByName(s.link())
	if err != nil {
		return err
	}
	addresses, err := i.Addrs()
	if err != nil {
		return err
	}
	for _, a := range addresses {
		if strings.HasPrefix(a.String(), s.machine()+"/") {
			return nil
		}
	}
	return fmt.Errorf("interface %s has no address yet", s.link())
}

// overlaps reports whether any of the routes overlaps the subnet. This also detects a node that was started with another home directory,
// whose lock files this process does not see.
func (s *subnet) overlaps(routes []netip.Prefix) bool {
	return slices.ContainsFunc(routes, netip.MustParsePrefix(s.all()).Overlaps)
}

// readRoutes returns the destinations in /proc/net/route. The columns are interface, destination, gateway, flags, three counters and mask.
// Addresses are little-endian hexadecimal.
func readRoutes(path string) ([]netip.Prefix, error) {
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
