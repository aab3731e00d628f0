package egress

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const (
	// connectTimeout limits the lookup of a host and all attempts to connect to it.
	connectTimeout = 20 * time.Second
	// attemptTimeout limits the attempt for one IP address of a host.
	attemptTimeout = 5 * time.Second
)

// A refusedError is the reason why the proxy did not connect to a host.
type refusedError steading.RefusalReason

func (e refusedError) Error() string { return "refused with the reason " + string(e) }

// A use specifies whether the proxy reads what a client sends on a connection.
type use int

const (
	// opaque connections carry the client's bytes.
	opaque use = iota
	// checked connections carry HTTP requests that the proxy has checked.
	checked
)

// An upstream is a connection to a host.
type upstream struct {
	net.Conn
	to  target
	use use
	// address is the host's IP address. It is the zero value if a parent proxy has resolved the host.
	address netip.Addr
	set     *upstreams
}

// connect resolves a target, and connects to the first permitted address that responds.
func (p *proxy) connect(ctx context.Context, to target, how use) (*upstream, error) {
	if to.unlisted {
		p.refusals.add(to.name, 0, steading.RefusedNotListed)
	}
	u := &upstream{to: to, use: how, set: &p.upstreams}
	err := p.dial(ctx, u)
	if err == nil {
		err = p.upstreams.add(u)
	}
	if refused := refusedError(""); errors.As(err, &refused) {
		p.refusals.add(to.name, to.port, steading.RefusalReason(refused))
	}
	return u, err
}

// dial sets the connection and the address of u.
func (p *proxy) dial(ctx context.Context, u *upstream) error {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	current, authority := p.policy.Load(), net.JoinHostPort(u.to.name, strconv.Itoa(int(u.to.port)))
	parent, err := current.parent(&url.URL{Scheme: "https", Host: authority})
	if err != nil {
		return err
	}
	name := u.to.name
	if !u.to.store { // Skip the search list, so that a listed name never stands for a Service. A store may be a Service.
		name += "."
	}
	found, err := p.lookup(ctx, name)
	// The pod's own addresses are excluded, because no network policy applies to them.
	permitted := slices.DeleteFunc(found, func(a netip.Addr) bool { return !current.permits(u.to, a) || slices.Contains(p.network.Own, a) })
	switch {
	case err == nil && len(permitted) == 0:
		return refusedError(steading.RefusedPrivateAddress)
	case parent != nil: // Ignore a failed lookup: behind a company's proxy, public names often do not resolve.
		u.Conn, err = p.dialThrough(ctx, parent, authority, current.Roots)
	case err == nil:
		u.Conn, u.address, err = p.dialAny(ctx, permitted, u.to.port)
	}
	return err
}

func (p *proxy) lookup(ctx context.Context, host string) ([]netip.Addr, error) {
	if address, err := netip.ParseAddr(host); err == nil { // Only a parent proxy can have an IP address as its name.
		return []netip.Addr{address}, nil
	}
	found, err := p.network.Lookup(ctx, host)
	all := make([]netip.Addr, len(found))
	for i, address := range found {
		all[i] = address.Unmap()
	}
	return all, err
}

func (p *proxy) dialAny(ctx context.Context, addresses []netip.Addr, port int32) (net.Conn, netip.Addr, error) {
	err := errors.New("the host has no IP address")
	for _, address := range addresses {
		attempt, cancel := context.WithTimeout(ctx, attemptTimeout)
		var conn net.Conn
		conn, err = p.network.Dial(attempt, netip.AddrPortFrom(address, uint16(port))) //nolint:gosec // The API limits the port's range.
		cancel()
		if err == nil {
			return conn, address, nil
		}
	}
	return nil, netip.Addr{}, fmt.Errorf("cannot connect: %w", err)
}

// Close closes the connection, and removes it from its set.
func (u *upstream) Close() error {
	u.set.mu.Lock()
	delete(u.set.open, u)
	u.set.mu.Unlock()
	return u.Conn.Close()
}

// allowedBy reports whether a policy would still establish the connection.
func (u *upstream) allowedBy(p *policy) bool {
	to, listed := p.current(u.to)
	return listed && (!u.address.IsValid() || p.permits(to, u.address)) && (u.use == checked || !to.inspected())
}

// upstreams is the set of open connections to hosts.
type upstreams struct {
	mu     sync.Mutex
	open   map[*upstream]bool
	policy *policy
}

// add adds a connection. It closes the connection instead if the set is full, or if the policy has changed while it was being established.
func (s *upstreams) add(u *upstream) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var reason steading.RefusalReason
	switch {
	case len(s.open) >= maxConnections:
		reason = steading.RefusedTooManyConnections
	case !u.allowedBy(s.policy):
		reason = steading.RefusedNotListed
	default:
		s.open[u] = true
		return nil
	}
	_ = u.Conn.Close()
	return refusedError(reason)
}

// enforce closes the connections that a policy does not allow.
func (s *upstreams) enforce(p *policy) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.policy = p
	if s.open == nil {
		s.open = map[*upstream]bool{}
	}
	for u := range s.open {
		if !u.allowedBy(p) {
			_ = u.Conn.Close()
			delete(s.open, u)
		}
	}
}
