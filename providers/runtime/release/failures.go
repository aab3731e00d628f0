package release

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"sync"

	"k8s.io/client-go/rest"
)

// A failureRecorder notes transient request failures during one Helm operation. Helm flattens errors to text, so its result does not
// show their types.
type failureRecorder struct {
	mu   sync.Mutex
	lost error
}

// of returns a copy of cfg whose failures are recorded.
func (w *failureRecorder) of(cfg *rest.Config) *rest.Config {
	cfg = rest.CopyConfig(cfg)
	cfg.Wrap(func(next http.RoundTripper) http.RoundTripper { return recordingTransport{next: next, failures: w} })
	return cfg
}

// judge wraps err in a lostError if a transient failure was recorded.
func (w *failureRecorder) judge(err error) error {
	if w == nil || err == nil {
		return err
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.lost == nil {
		return err
	}
	return &lostError{err: err, lost: w.lost}
}

func (w *failureRecorder) saw(lost error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.lost = lost
}

// A lostError marks an operation's error as following a network failure, a 429 or a 5xx.
type lostError struct{ err, lost error }

func (e *lostError) Error() string { return e.err.Error() }

func (e *lostError) Unwrap() []error { return []error{e.err, e.lost} }

type recordingTransport struct {
	next     http.RoundTripper
	failures *failureRecorder
}

func (r recordingTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	rsp, err := r.next.RoundTrip(req)
	switch {
	case err != nil:
		r.failures.saw(err)
	case rsp.StatusCode == http.StatusTooManyRequests, rsp.StatusCode >= http.StatusInternalServerError:
		r.failures.saw(fmt.Errorf("the API server says %s", rsp.Status))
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
		b.failures.saw(err)
	}
	return n, err
}
