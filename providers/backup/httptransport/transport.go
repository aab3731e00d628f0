// Package httptransport contains the HTTP transport and types that the bucket client and the mover share. Unlike the mover, it builds for every
// operating system, which the kubectl plugin requires.
package httptransport

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/url"
	"time"
)

// idleTimeout is the idle timeout of a connection. A transfer as a whole has no time limit.
const idleTimeout = 2 * time.Minute

// Transport returns an HTTP transport for a bucket. The certificates and the dialer are optional.
func Transport(ca []byte, dial func(ctx context.Context, network, address string) (net.Conn, error)) (*http.Transport, error) {
	config := &tls.Config{MinVersion: tls.VersionTLS12}
	if len(ca) > 0 {
		config.RootCAs = x509.NewCertPool()
		if !config.RootCAs.AppendCertsFromPEM(ca) {
			return nil, errors.New("the object store's CA bundle contains no PEM certificate")
		}
	}
	if dial == nil {
		dial = (&net.Dialer{Timeout: 10 * time.Second}).DialContext
	}
	return &http.Transport{
		Proxy: http.ProxyFromEnvironment, TLSClientConfig: config, DisableCompression: true, IdleConnTimeout: 30 * time.Second,
		MaxIdleConnsPerHost: Concurrency,
		DialContext: func(ctx context.Context, network, address string) (net.Conn, error) {
			conn, err := dial(ctx, network, address)
			if err != nil {
				return nil, err
			}
			return watchedConn{conn}, nil
		},
	}, nil
}

type watchedConn struct{ net.Conn }

func (c watchedConn) Read(b []byte) (int, error) {
	_ = c.SetDeadline(time.Now().Add(idleTimeout))
	return c.Conn.Read(b)
}

func (c watchedConn) Write(b []byte) (int, error) {
	_ = c.SetDeadline(time.Now().Add(idleTimeout))
	return c.Conn.Write(b)
}

// WithoutURL returns a network error without its URL, which may be presigned, and without the local port, which changes.
func WithoutURL(err error) error {
	if failed, ok := errors.AsType[*net.OpError](err); ok && failed.Addr != nil {
		return fmt.Errorf("%s: %w", failed.Addr, failed.Err)
	}
	if failed, ok := errors.AsType[*url.Error](err); ok {
		return failed.Err
	}
	return err
}
