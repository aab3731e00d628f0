package helm

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"

	"k8s.io/client-go/rest"
)

// A failureRecorder records transient request failures during one Helm operation. It is needed because Helm flattens errors to text, which
// loses their types.
type failureRecorder struct {
	mu   sync.Mutex
	last error
}

// of returns a copy of cfg whose failures are recorded.
func (r *failureRecorder) of(cfg *rest.Config) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return recordingTransport{next: next, failures: r} })
	return cfg
}

// classify wraps err in a transientError if a transient failure was recorded.
func (r *failureRecorder) classify(err error) error {
	if r == nil || err == nil {
		return err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.last == nil {
		return err
	}
	return &transientError{err: err, cause: r.last}
}

func (r *failureRecorder) record(err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.last = err
}

// A transientError marks an operation's error as following a network failure, a 429 or a 5xx.
type transientError struct{ err, cause error }

func (e *transientError) Error() string { return e.err.Error() }

func (e *transientError) Unwrap() []error { return []error{e.err, e.cause} }

type recordingTransport struct {
	next     http.RoundTripper
	failures *failureRecorder
}

func (r recordingTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	rsp, err := r.next.RoundTrip(req)
	switch {
	case err != nil:
		r.failures.record(err)
	case rsp.StatusCode == http.StatusTooManyRequests, rsp.StatusCode >= http.StatusInternalServerError:
		r.failures.record(fmt.Errorf("the API server returned %s", rsp.Status))
	default:
		rsp.Body = body{ReadCloser: rsp.Body, failures: r.failures}
	}
	return rsp, err
}

// body records failures to read a response.
type body struct {
	io.ReadCloser
	failures *failureRecorder
}

func (b body) Read(p []byte) (int, error) {
	n, err := b.ReadCloser.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		b.failures.record(err)
	}
	return n, err
}
