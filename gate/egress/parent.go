package egress

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"time"
)

// dialThrough opens a tunnel through a company's HTTP proxy. roots are additional CA certificates for that proxy.
func (p *proxy) dialThrough(ctx context.Context, parent *url.URL, authority, roots string) (net.Conn, error) {
	port, _ := strconv.ParseUint(cmp.Or(parent.Port(), map[string]string{"http": "80", "https": "443"}[parent.Scheme]), 10, 16)
	addresses, err := p.lookup(ctx, parent.Hostname())
	if err != nil {
		return nil, err
	}
	conn, _, err := p.dialAny(ctx, addresses, int32(port))
	if err != nil {
		return nil, err
	}
	if parent.Scheme == "https" {
		settings := trusting(roots)
		settings.ServerName = parent.Hostname()
		conn = tls.Client(conn, settings)
	}
	deadline, _ := ctx.Deadline()
	_ = conn.SetDeadline(deadline) // If this fails, so does the request.
	if err := requestTunnel(conn, authority); err != nil {
		_ = conn.Close()
		return nil, err
	}
	_ = conn.SetDeadline(time.Time{})
	return conn, nil
}

func requestTunnel(conn net.Conn, authority string) error {
	request := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: authority}, Host: authority}
	if err := request.Write(conn); err != nil {
		return err
	}
	response, err := http.ReadResponse(bufio.NewReader(byteByByte{io.LimitReader(conn, maxHeader)}), request) //nolint:bodyclose // The body is the tunnel.
	if err == nil && response.StatusCode != http.StatusOK {
		return fmt.Errorf("the parent proxy returned the status %d", response.StatusCode)
	}
	return err
}

// byteByByte keeps a buffered reader from consuming the greeting of a host that sends first, as SSH servers do.
type byteByByte struct{ from io.Reader }

func (r byteByByte) Read(b []byte) (int, error) { return r.from.Read(b[:min(len(b), 1)]) }
