package recipe

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"time"
)

// An object is a JSON object whose unknown fields are passed through unchanged.
type object = map[string]any

// An api is a client of a component's HTTP server. It uses TLS if the store has the option ca.
type api struct {
	base      string
	transport *http.Transport
	// token is sent as a bearer token.
	token string
}

func newAPI(t Target) (*api, error) {
	address := net.JoinHostPort(t.address(""))
	a := &api{base: "http://" + address, transport: &http.Transport{
		DialContext: (&net.Dialer{Timeout: 10 * time.Second}).DialContext, DisableCompression: true, IdleConnTimeout: 10 * time.Second,
	}}
	var err error
	if a.transport.TLSClientConfig, err = t.tlsConfig(); a.transport.TLSClientConfig != nil {
		a.base = "https://" + address
	}
	return a, err
}

// tlsConfig returns a TLS config that trusts the certificates in the file named by the data store's "ca" option. It returns nil if the
// option is not set.
func (t Target) tlsConfig() (config *tls.Config, _ error) {
	if file := t.Store.Options["ca"]; file != "" {
		config = &tls.Config{RootCAs: x509.NewCertPool(), MinVersion: tls.VersionTLS12}
		if pem, err := os.ReadFile(file); err != nil || !config.RootCAs.AppendCertsFromPEM(pem) { //nolint:gosec // The file is in the component's own container.
			return nil, fmt.Errorf(`option "ca": %s is not a certificate file in the component's container`, file)
		}
	}
	return config, nil
}

// statusError is an HTTP error status. It omits the response body, which may quote data.
type statusError struct {
	request string
	status  int
}

func (e statusError) Error() string {
	return fmt.Sprintf("%s: the server returned %d %s; check the server's log", e.request, e.status, http.StatusText(e.status))
}

func (e statusError) Is(target error) bool {
	return target == ErrNotReady && e.status == http.StatusServiceUnavailable
}

func statusOf(err error) int {
	refused, _ := errors.AsType[statusError](err)
	return refused.status
}

// stream sends a request such as "GET /path", and passes the body of a successful response to read.
func (a *api) stream(ctx context.Context, request, contentType string, body io.Reader, read func(io.Reader) error) error {
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(ctx, method, a.base+path, nil)
	if err != nil {
		return err
	}
	if body != nil {
		// Pass the body through a pipe. The transport may keep reading after an early response, and must not use the caller's reader after
		// stream returns.
		piped, w := io.Pipe()
		copied := make(chan error)
		go func() {
			_, err := io.Copy(w, body)
			copied <- w.CloseWithError(err)
		}()
		defer func() { _, _ = piped.Close(), <-copied }()
		r.Body = piped
		r.Header.Set("Content-Type", contentType)
	}
	if a.token != "" {
		r.Header.Set("Authorization", "Bearer "+a.token)
	}
	response, err := a.transport.RoundTrip(r)
	if failed, ok := errors.AsType[*net.OpError](err); ok && failed.Op == "dial" {
		return fmt.Errorf("%w: %w", ErrNotReady, err)
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", method, r.URL.Path, err)
	}
	defer func() { _ = response.Body.Close() }()
	if response.StatusCode >= http.StatusMultipleChoices {
		return statusError{method + " " + r.URL.Path, response.StatusCode}
	}
	return read(response.Body)
}

// call sends in as JSON and decodes the response into out. Either may be nil.
func (a *api) call(ctx context.Context, request string, in, out any) error {
	var body io.Reader
	if in != nil {
		text, err := json.Marshal(in)
		if err != nil {
			return err
		}
		body = bytes.NewReader(text)
	}
	return a.stream(ctx, request, "application/json", body, into(out))
}

func into(out any) func(io.Reader) error {
	return func(r io.Reader) (err error) {
		if out != nil {
			decoder := json.NewDecoder(r)
			decoder.UseNumber()
			err = decoder.Decode(out)
		}
		_, drained := io.Copy(io.Discard, r)
		return cmp.Or(err, drained)
	}
}

func writeJSON(value any) func(io.Writer) error {
	return func(w io.Writer) error { return json.NewEncoder(w).Encode(value) }
}

// decode reads the next section, which is one JSON value, into out.
func (s *sections) decode(name string, out any) error {
	if err := s.open(name); err != nil {
		return err
	}
	return into(out)(s)
}

// batches reads a stream of JSON values, at most size at a time.
func batches(r io.Reader, size int, use func([]json.RawMessage) error) error {
	var batch []json.RawMessage
	for decoder := json.NewDecoder(r); ; {
		var value json.RawMessage
		switch err := decoder.Decode(&value); {
		case errors.Is(err, io.EOF) && len(batch) == 0:
			return nil
		case errors.Is(err, io.EOF):
			return use(batch)
		case err != nil:
			return err
		}
		if batch = append(batch, value); len(batch) == size {
			if err := use(batch); err != nil {
				return err
			}
			batch = nil
		}
	}
}
