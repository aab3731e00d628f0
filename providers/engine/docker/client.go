package docker

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"strings"
	"time"

	moby "github.com/moby/moby/client"
)

// hijacking is the context key that marks a call that hijacks its connection. The Docker client ignores the context after the hijack, so
// the dialer closes such a connection when the context is done.
type hijacking struct{}

// newClient returns a Docker client whose dialer performs the TLS handshake. If the client had its own TLS config, it would bypass the
// dialer for exec and attach, and with it the policy on allowed IP addresses.
func newClient(o Options, received moby.ResponseHook) (*moby.Client, error) {
	transport := &http.Transport{IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 8}
	transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
		conn, err := o.dial(ctx)
		if err == nil && ctx.Value(hijacking{}) != nil {
			context.AfterFunc(ctx, func() { _ = conn.Close() })
		}
		return conn, err
	}
	// WithHost must come before WithHTTPClient. Otherwise it would replace the dialer, and use the proxy from the environment variables.
	return moby.New(moby.WithHost(o.Endpoint), moby.WithScheme("http"), moby.WithResponseHook(received), moby.WithHTTPClient(&http.Client{
		Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}))
}

func (o Options) dial(ctx context.Context) (net.Conn, error) {
	network, address, _ := strings.Cut(o.Endpoint, "://")
	switch {
	case o.Tunnel != nil:
		return o.Tunnel.Dial(ctx)
	case o.TLS != nil:
		return (&tls.Dialer{NetDialer: o.Dialer, Config: o.TLS}).DialContext(ctx, network, address)
	default:
		return o.Dialer.DialContext(ctx, network, address)
	}
}
