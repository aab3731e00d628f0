// Package publicnet distinguishes the IP addresses of the public internet from those of clusters, private networks and metadata services.
package publicnet

import (
	"errors"
	"net"
	"net/netip"
	"slices"
	"syscall"
)

// Reserved are the IPv4 networks that the internet does not route (RFC 6890). Clusters take their pods' addresses from them.
var Reserved = []string{
	"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "172.16.0.0/12", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24",
	"192.168.0.0/16", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "224.0.0.0/3",
}

// MetadataServices are the cloud metadata addresses that are not link-local: AWS over IPv6, Alibaba Cloud and Azure.
var MetadataServices = []netip.Addr{
	netip.MustParseAddr("fd00:ec2::254"), netip.MustParseAddr("100.100.100.200"), netip.MustParseAddr("168.63.129.16"),
}

// ErrNotPublic means that a hostname resolves to an IP address that [Contains] rejects.
var ErrNotPublic = errors.New("the host has no public IPv4 address")

// Contains reports whether an IP address is a public IPv4 address. It rejects IPv6, because pods often have public IPv6 addresses.
func Contains(a netip.Addr) bool {
	a = a.Unmap()
	return a.Is4() && !a.IsLinkLocalUnicast() && !slices.Contains(MetadataServices, a) &&
		!slices.ContainsFunc(Reserved, func(cidr string) bool { return netip.MustParsePrefix(cidr).Contains(a) })
}

// Dialer returns a dialer that connects only to public IPv4 addresses. It checks the resolved address of each connection, so DNS rebinding
// cannot bypass it.
func Dialer() *net.Dialer {
	return &net.Dialer{Control: func(_, address string, _ syscall.RawConn) error {
		if to, err := netip.ParseAddrPort(address); err != nil || !Contains(to.Addr()) {
			return ErrNotPublic
		}
		return nil
	}}
}
