package egress

import (
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// maxHello is the maximum size of a ClientHello in bytes, including the headers of its records. With post-quantum keys, a ClientHello has
// about 2 KiB.
const maxHello = 16 << 10

// accessDenied is a TLS record with the fatal alert access_denied (RFC 8446, section 6).
var accessDenied = []byte{21, 3, 3, 0, 2, 2, 49}

// serveTLS routes a connection by the server name in its ClientHello.
func (p *proxy) serveTLS(ctx context.Context, c *client) {
	_ = c.SetReadDeadline(time.Now().Add(greetingTimeout)) // If this fails, so does the read.
	c.serverName = canonical(serverName(ctx, io.TeeReader(io.LimitReader(c.Conn, maxHello), &c.unread)))
	_ = c.SetReadDeadline(time.Time{})
	current := p.policy.Load()
	to, allowed := current.find(c.serverName, c.port)
	switch {
	case allowed && to.inspected():
		p.web.hand(tls.Server(c, current.authority.serverConfig(to.name)))
		return
	case allowed:
		p.tunnel(ctx, c, to)
		return
	case c.serverName != "":
		p.refusals.add(c.serverName, c.port, steading.RefusedNotListed)
	case c.unread.Len() > 0: // A connection without data only tests the port.
		p.refusals.add("", c.port, steading.RefusedNoHostname)
	}
	_, _ = c.Write(accessDenied)
	_ = c.Close()
}

// serverName reads a ClientHello, and returns its server name, or "". It starts a handshake that it never completes, because crypto/tls
// does not export its parser.
func serverName(ctx context.Context, from io.Reader) (name string) {
	config := &tls.Config{MinVersion: tls.VersionTLS12, GetConfigForClient: func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		name = hello.ServerName
		return nil, errors.ErrUnsupported
	}}
	_ = tls.Server(readOnly{from: from}, config).HandshakeContext(context.WithoutCancel(ctx))
	return name
}

// readOnly is a connection that discards the alert of an aborted handshake. A handshake calls only Read and Write.
type readOnly struct {
	net.Conn
	from io.Reader
}

func (c readOnly) Read(b []byte) (int, error) { return c.from.Read(b) }
func (readOnly) Write(b []byte) (int, error)  { return len(b), nil }
