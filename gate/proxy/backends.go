package proxy

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/singleflight"
)

const (
	dialTimeout = 2 * time.Second
	probeEvery  = 50 * time.Millisecond
	// keepIdle is the idle timeout of backend connections. It is short, because an open connection counts as activity of an environment. It
	// is also below the idle timeout of any common app server, so that no request is sent on a connection that the app is closing.
	keepIdle   = time.Second
	bufferSize = 32 << 10
)

// errNotSent marks a failure that occurred before any byte of the request was sent.
var errNotSent = errors.New("cannot connect")

// backends manages the connections to apps.
type backends struct {
	connect      DialFunc
	http1, http2 *http.Transport
	probes       singleflight.Group
	buffers      sync.Pool
}

// A DialFunc connects as net.Dialer does.
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

func newBackends(connect DialFunc) *backends {
	b := &backends{connect: connect}
	if connect == nil {
		b.connect = (&net.Dialer{Timeout: dialTimeout}).DialContext
	}
	transport := func() *http.Transport {
		return &http.Transport{
			DialContext: b.dial, IdleConnTimeout: keepIdle, MaxIdleConnsPerHost: 256, DisableCompression: true,
			ExpectContinueTimeout: time.Second, MaxResponseHeaderBytes: http.DefaultMaxHeaderBytes, Protocols: &http.Protocols{},
		}
	}
	b.http1, b.http2 = transport(), transport()
	b.http1.Protocols.SetHTTP1(true)
	b.http2.Protocols.SetUnencryptedHTTP2(true)
	return b
}

// transport returns the transport for a request. It uses HTTP/2 only for gRPC, because few other servers support HTTP/2 without TLS.
func (b *backends) transport(r *http.Request) *http.Transport {
	if kind := r.Header.Get("Content-Type"); r.ProtoMajor == 2 && (kind == "application/grpc" || strings.HasPrefix(kind, "application/grpc+")) {
		return b.http2
	}
	return b.http1
}

// dial connects to an IP address and port. It resolves no hostnames, because a tenant might control what they resolve to.
func (b *backends) dial(ctx context.Context, network, address string) (net.Conn, error) {
	if _, err := netip.ParseAddrPort(address); err != nil {
		return nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	c, err := b.connect(ctx, network, address)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errNotSent, err)
	}
	return c, nil
}

// probe checks, after a short delay, whether any of the addresses accepts a connection. Concurrent callers share one attempt. If there are
// no addresses, the channel never delivers a result.
func (b *backends) probe(ctx context.Context, addresses []string) <-chan singleflight.Result {
	if len(addresses) == 0 {
		return nil
	}
	return b.probes.DoChan(strings.Join(addresses, " "), func() (any, error) {
		time.Sleep(probeEvery)
		for _, a := range addresses {
			if c, err := b.dial(context.WithoutCancel(ctx), "tcp", a); err == nil {
				_ = c.Close()
				return a, nil
			}
		}
		return nil, errNotSent
	})
}

// Get and Put implement httputil.BufferPool.
func (b *backends) Get() []byte {
	if buffer, ok := b.buffers.Get().(*[bufferSize]byte); ok {
		return buffer[:]
	}
	return make([]byte, bufferSize)
}

func (b *backends) Put(buffer []byte) { b.buffers.Put((*[bufferSize]byte)(buffer)) }
