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

// hijacking marks the context of a call that hijacks its connection. The client ignores the context after that.
type hijacking struct{}

// newClient returns a client whose dialer performs the TLS handshake. If the client had a TLS config, it would dial by itself for exec and
// attach, bypassing the address policy.
func newClient(o Options, received moby.ResponseHook) (*moby.Client, error) {
	network, address, _ := strings.Cut(o.Endpoint, "://")
	dial := o.Dialer.DialContext
	if o.TLS != nil {
		dial = (&tls.Dialer{NetDialer: o.Dialer, Config: o.TLS}).DialContext
	}
	transport := &http.Transport{IdleConnTimeout: time.Minute, MaxIdleConnsPerHost: 8}
	transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) {
		conn, err := dial(ctx, network, address)
		if err == nil && ctx.Value(hijacking{}) != nil {
			context.AfterFunc(ctx, func() { _ = conn.Close() })
		}
		return conn, err
	}
	// WithHost comes first, or it would replace the dialer and use the environment's proxy.
	return moby.New(moby.WithHost(o.Endpoint), moby.WithScheme("http"), moby.WithResponseHook(received), moby.WithHTTPClient(&http.Client{
		Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse },
	}))
}
