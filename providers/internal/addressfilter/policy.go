// Package addressfilter restricts the network addresses that tenants can reach, through a provider or from their pods.
package addressfilter

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/steading-dev/steading/internal/publicnet"
)

// A Policy restricts the addresses of servers that tenants name. It checks the resolved address of each connection, so DNS
// rebinding cannot bypass it.
type Policy struct {
	// What names the kind of claim in messages, such as "context".
	What string
	// Setting is the claim's field with the server, such as spec.server. AllowedBy is the operator's allowlist, such as
	// spec.allowedTargets. Both are used in messages.
	Setting, AllowedBy string
	// Allowed networks are exempt from the restrictions.
	Allowed []netip.Prefix
	// ControlPlane holds the IP addresses of the control plane's own API server.
	ControlPlane []netip.Addr
}

// ParseAllowed parses the operator's CIDRs. field is the ClusterProviderConfig field that they come from, for use in errors.
func ParseAllowed(field string, cidrs []string) ([]netip.Prefix, error) {
	var ps []netip.Prefix
	for _, c := range cidrs {
		p, err := netip.ParsePrefix(strings.TrimSpace(c))
		if err != nil {
			return nil, fmt.Errorf("cannot read %s of the ClusterProviderConfig: %w", field, err)
		}
		ps = append(ps, p.Masked())
	}
	return ps, nil
}

// translated is the NAT64 prefix, whose addresses carry an IPv4 address in their last four bytes (RFC 6052).
var translated = netip.MustParsePrefix("64:ff9b::/96")

// thisNetwork is the "this network" range, which some systems treat like the loopback address.
var thisNetwork = netip.MustParsePrefix("0.0.0.0/8")

// Check returns a [RefusedError] if the policy forbids the address.
func (p Policy) Check(a netip.Addr) error {
	a = a.Unmap().WithZone("")
	if translated.Contains(a) {
		b := a.As16()
		if err := p.Check(netip.AddrFrom4([4]byte(b[12:]))); err != nil {
			return err
		}
	}
	if slices.ContainsFunc(p.Allowed, func(n netip.Prefix) bool { return n.Contains(a) }) {
		return nil
	}
	if what := p.special(a); what != "" {
		return &RefusedError{Address: a, What: what, policy: p}
	}
	return nil
}

// special returns why an address is forbidden by default, or "".
func (p Policy) special(a netip.Addr) string {
	switch {
	case a.IsLoopback():
		return "a loopback address"
	case a.IsLinkLocalUnicast():
		return "a link-local address"
	case a.IsUnspecified(), thisNetwork.Contains(a):
		return "not a host address"
	case a.IsMulticast(), a == netip.AddrFrom4([4]byte{255, 255, 255, 255}):
		return "a multicast address"
	case slices.Contains(publicnet.MetadataServices, a):
		return "the address of a cloud's metadata service"
	case slices.Contains(p.ControlPlane, a):
		return "the control plane's own API server"
	}
	return ""
}

// Dialer returns a dialer that connects only to addresses that the policy allows.
func (p Policy) Dialer(timeout time.Duration) *net.Dialer {
	return &net.Dialer{
		Timeout:   timeout,
		KeepAlive: 30 * time.Second,
		Control: func(_, address string, _ syscall.RawConn) error {
			to, err := netip.ParseAddrPort(address)
			if err != nil {
				return fmt.Errorf("cannot determine the IP address of the connection: %w", err)
			}
			return p.Check(to.Addr())
		},
	}
}

// Key returns a string that identifies what the policy allows.
func (p Policy) Key() string { return fmt.Sprint(p.Allowed, p.ControlPlane) }

// A RefusedError means that a server's address is forbidden.
type RefusedError struct {
	// Address is the IP address that the server's hostname resolved to.
	Address netip.Addr
	// What describes the address, such as "a loopback address".
	What string

	policy Policy
}

func (e *RefusedError) Error() string {
	return fmt.Sprintf("%s is %s, which no %s may use: set %s to the address at which other machines reach the server, or ask the operator to add the address to %s of the ClusterProviderConfig",
		e.Address, e.What, e.policy.What, e.policy.Setting, e.policy.AllowedBy)
}

// Of resolves a URL or host:port to its IP addresses, sorted.
func Of(ctx context.Context, server string) ([]netip.Addr, error) {
	host := server
	if u, err := url.Parse(server); err == nil && u.Host != "" {
		host = u.Hostname()
	} else if h, _, err := net.SplitHostPort(server); err == nil {
		host = h
	}
	if a, err := netip.ParseAddr(host); err == nil {
		return []netip.Addr{a.Unmap()}, nil
	}
	found, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host)
	if err != nil {
		return nil, fmt.Errorf("cannot find the control plane's own address: %w", err)
	}
	for i, a := range found {
		found[i] = a.Unmap()
	}
	slices.SortFunc(found, netip.Addr.Compare)
	return slices.Compact(found), nil
}
