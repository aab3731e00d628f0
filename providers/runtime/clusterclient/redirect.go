package clusterclient

import (
	"fmt"
	"net/http"
)

// RefuseRedirects wraps a transport to turn a redirect into a [RedirectError], so that no request or credential is sent to another URL. A
// real API server redirects none of the provider's requests.
func RefuseRedirects(rt http.RoundTripper) http.RoundTripper { return noRedirects{rt} }

// A RedirectError means that a server responded with a redirect.
type RedirectError struct {
	// Code is the HTTP status.
	Code int
}

func (e *RedirectError) Error() string {
	return fmt.Sprintf("the server returned a redirect (%d), which is not followed", e.Code)
}

type noRedirects struct{ http.RoundTripper }

func (s noRedirects) RoundTrip(req *http.Request) (*http.Response, error) {
	res, err := s.RoundTripper.RoundTrip(req)
	if err == nil && res.StatusCode >= 300 && res.StatusCode < 400 && res.Header.Get("Location") != "" {
		res.Body.Close() //nolint:errcheck,gosec // The body is discarded.
		return nil, &RedirectError{Code: res.StatusCode}
	}
	return res, err
}

// CloseIdleConnections forwards to the wrapped transport.
func (s noRedirects) CloseIdleConnections() { closeIdle(s.RoundTripper) }
