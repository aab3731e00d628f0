package serverpoll

import (
	"context"
	"errors"
	"net"
	"net/netip"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

const dialTimeout = 5 * time.Second

// allowedBy is the name of the setting that lists the allowed server addresses, for use in messages.
const allowedBy = "spec.allowedServers"

// A dialer opens connections that the IP address policy allows. It remembers a dial failure that the user can fix, because the API client
// reports every dial error as ErrUnavailable.
type dialer struct {
	policy addressfilter.Policy
	// plain is true for HTTP without TLS, which is permitted only to an IP address that the operator has allowed.
	plain bool

	refusal atomic.Pointer[error]
}

func newDialer(url string, p addressfilter.Policy) *dialer {
	return &dialer{policy: p, plain: strings.HasPrefix(strings.ToLower(url), "http:")}
}

func (d *dialer) dial(ctx context.Context, network, to string) (net.Conn, error) {
	n := d.policy.Dialer(dialTimeout)
	check := n.Control
	n.Control = func(network, to string, c syscall.RawConn) error {
		err := check(network, to, c)
		if err == nil && d.plain {
			err = d.mayBePlain(to)
		}
		return err
	}
	conn, err := n.DialContext(ctx, network, to)
	d.note(err)
	return conn, err
}

// mayBePlain returns an [UnusableError] unless the operator has allowed the address.
func (d *dialer) mayBePlain(to string) error {
	a, err := netip.ParseAddrPort(to)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(d.policy.Allowed, func(p netip.Prefix) bool { return p.Contains(a.Addr().Unmap().WithZone("")) }) {
		return nil
	}
	return problem(steading.ReasonAddressRefused, "the token must not be sent to %s without TLS: set %s to an https:// URL, or ask the operator to add the address to %s of the ClusterProviderConfig",
		a.Addr(), d.policy.Setting, allowedBy)
}

// note records a rejection by the policy or an unknown hostname. Any other result clears the record.
func (d *dialer) note(err error) {
	var (
		refused *addressfilter.RefusedError
		plain   *UnusableError
		dns     *net.DNSError
		why     error
	)
	switch {
	case errors.As(err, &refused):
		why = refused
	case errors.As(err, &plain):
		why = plain
	case errors.As(err, &dns) && dns.IsNotFound:
		why = problem(steading.ReasonServerUnreachable, "the hostname %s does not resolve: check %s", dns.Name, d.policy.Setting)
	default:
		d.refusal.Store(nil)
		return
	}
	d.refusal.Store(&why)
}

// explain replaces a client error with the remembered dial failure, if there is one.
func (d *dialer) explain(err error) error {
	if why := d.refusal.Load(); err != nil && why != nil {
		return *why
	}
	return err
}
