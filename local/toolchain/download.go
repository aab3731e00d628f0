package toolchain

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"sync/atomic"
	"time"
)

const (
	// stallFactor, multiplied by Cache.timeout, is how long a started download may stall. It is generous, because the fallback is minutes
	// of compiling.
	stallFactor = 2
	// maxDownload is the size limit of a download, in bytes. It prevents a misbehaving server from filling the disk.
	maxDownload = 1 << 30
)

var errNoResponse = errors.New("the server does not respond")

// download fetches address from its release site, or from the mirror, into file.
func (c *Cache) download(ctx context.Context, name, address, file string) error {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	_, _ = x509.SystemCertPool() // Loading the system's certificates is slow on a busy machine, so do it before the timer starts.
	silence := time.AfterFunc(c.timeout, func() { cancel(errNoResponse) })
	defer silence.Stop()
	answered := func() { silence.Reset(stallFactor * c.timeout) }
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{
		GotFirstResponseByte: answered,
		TLSHandshakeDone:     func(tls.ConnectionState, error) { answered() },
	})
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, c.site+address, nil)
	if err != nil {
		return err
	}
	// Request the identity encoding. Otherwise Go decompresses an archive that is served with Content-Encoding, which changes its checksum.
	req.Header.Set("Accept-Encoding", "identity")
	c.logf(name, "downloading %s", req.URL.Redacted())
	// Use a new connection, so that the TLS handshake counts as the first response.
	client := &http.Client{Transport: &http.Transport{Proxy: http.ProxyFromEnvironment, DisableKeepAlives: true}}
	resp, err := client.Do(req)
	if err != nil {
		return err
	}
	defer resp.Body.Close() //nolint:errcheck // The body is only read.
	if resp.StatusCode != http.StatusOK {
		return fmt.Errorf("%s answers %s", req.URL.Host, resp.Status)
	}
	var size atomic.Int64
	defer c.report(name, func() string { return fmt.Sprintf("downloading, %d MiB so far", size.Load()>>20) })()
	return writeProgram(file, io.TeeReader(resp.Body, writerFunc(func(b []byte) (int, error) {
		answered()
		if size.Add(int64(len(b))) > maxDownload {
			return 0, fmt.Errorf("%s is larger than %d MiB", address, maxDownload>>20)
		}
		return len(b), nil
	})))
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }
