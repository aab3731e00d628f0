package platform

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"time"
)

const pluginPath = "/kubectl-steading.tar.gz"

// serveJobs starts an HTTPS server for CI jobs, and returns its URL. The server serves the kubectl plugin's archive, and proxies the login
// service, whose own URL is on localhost and unreachable for pods. It listens on an IP address that pods can reach, with a certificate that
// the jobs trust.
func (p *Platform) serveJobs(ctx context.Context, f *Forge) (*url.URL, error) {
	login, err := url.Parse(p.Login())
	certificate, failure := f.Certificate()
	if err := errors.Join(err, failure); err != nil {
		return nil, err
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "tcp", net.JoinHostPort(p.Plane.Address(), "0"))
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+pluginPath, func(w http.ResponseWriter, _ *http.Request) {
		if err := writeArchive(w, filepath.Join(p.Bin(), "kubectl-steading")); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	})
	mux.Handle("/", &httputil.ReverseProxy{Transport: direct, Rewrite: func(r *httputil.ProxyRequest) {
		r.SetURL(&url.URL{Scheme: "http", Host: net.JoinHostPort("127.0.0.1", login.Port())})
		r.Out.Host = login.Host
	}})
	if f.front != nil { // Close the server of an earlier, failed attempt.
		_ = f.front.Close()
	}
	server := &http.Server{
		Handler: mux, ReadHeaderTimeout: time.Minute, TLSConfig: &tls.Config{Certificates: []tls.Certificate{certificate}, MinVersion: tls.VersionTLS12},
	}
	f.front = server
	go func() { _ = server.ServeTLS(l, "", "") }()
	return &url.URL{Scheme: "https", Host: l.Addr().String()}, nil
}

// writeArchive packs a binary in the format of a release, but without compression, to save time.
func writeArchive(to io.Writer, program string) error {
	content, err := os.ReadFile(program) //nolint:gosec // The platform has built this binary.
	if err != nil {
		return err
	}
	zipped, _ := gzip.NewWriterLevel(to, gzip.NoCompression) // The level is valid.
	archive := tar.NewWriter(zipped)
	err = archive.WriteHeader(&tar.Header{Name: filepath.Base(program), Mode: 0o755, Size: int64(len(content))})
	_, failure := archive.Write(content)
	return errors.Join(err, failure, archive.Close(), zipped.Close())
}
