package clusterclient

import (
	"context"
	"errors"
	"net/http"
	"strconv"
	"sync/atomic"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/sony/gobreaker/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/addressfilter"
)

// A breaker is a circuit breaker that blocks requests to a cluster after five consecutive failures, and then allows one request every ten
// seconds. It blocks all requests while the Cluster controller reports an outage.
type breaker struct {
	name  string
	kind  Kind
	state *gobreaker.TwoStepCircuitBreaker[struct{}]
	// refused is set if the address policy rejected the last dial.
	refused *atomic.Pointer[addressfilter.RefusedError]
	// cause is the outage reported through [Set.Explain], or nil.
	cause *atomic.Pointer[Cause]
	inner http.RoundTripper
}

const (
	breakerFailures = 5
	breakerPause    = 10 * time.Second
)

var errBreakerOpen = errors.New("the API server did not respond five times in a row; retrying in ten seconds")

func newBreaker(name string, kind Kind) *breaker {
	return &breaker{name: name, kind: kind, refused: &atomic.Pointer[addressfilter.RefusedError]{}, cause: &atomic.Pointer[Cause]{}, state: gobreaker.NewTwoStepCircuitBreaker[struct{}](gobreaker.Settings{
		Timeout:     breakerPause,
		ReadyToTrip: func(c gobreaker.Counts) bool { return c.ConsecutiveFailures >= breakerFailures },
	})}
}

// open reports whether the breaker is open or half-open.
func (b *breaker) open() bool {
	return b.cause.Load() != nil || b.state.State() != gobreaker.StateClosed
}

// wrap adds the breaker to a transport. All wrapped transports share its state.
func (b *breaker) wrap(rt http.RoundTripper) http.RoundTripper {
	shared := *b
	shared.inner = rt
	return &shared
}

func (b *breaker) RoundTrip(req *http.Request) (*http.Response, error) {
	if b.cause.Load() != nil {
		requests.WithLabelValues(string(b.kind), "broken").Inc()
		return nil, b.unreachable(nil)
	}
	done, err := b.state.Allow()
	if err != nil {
		requests.WithLabelValues(string(b.kind), "broken").Inc()
		return nil, b.unreachable(errBreakerOpen)
	}
	res, err := b.inner.RoundTrip(req)
	b.count(res, err)
	var known Cause
	switch {
	case errors.Is(err, context.Canceled):
		// Do not count a failure: the caller canceled the request.
		done(nil)
	case errors.As(err, &known):
		// Do not count a failure: a server responded, although it is not the expected server.
		done(nil)
		return nil, b.unreachable(known)
	case err != nil:
		b.refused.Store(refusalIn(err))
		done(err)
	default:
		b.refused.Store(nil)
		done(nil)
		if b.kind == Context && res.StatusCode == http.StatusUnauthorized {
			res.Body.Close() //nolint:errcheck,gosec // The body is discarded.
			return nil, b.unreachable(credentialRefusedError{})
		}
	}
	return res, err
}

// count records the outcome of a sent request in the request metric.
func (b *breaker) count(res *http.Response, err error) {
	result := "error"
	switch {
	case err == nil:
		result = strconv.Itoa(res.StatusCode/100) + "xx"
	case errors.Is(err, context.Canceled):
		result = "canceled"
	}
	requests.WithLabelValues(string(b.kind), result).Inc()
}

// follow wraps the transport of the deployer ServiceAccounts. Their requests appear in the metrics and are blocked by an open breaker, but
// never trip the breaker: one chart's slow requests must not make a cluster unavailable to all tenants. A 401 response is passed through,
// so that the deployer's token is renewed.
func (b *breaker) follow(rt http.RoundTripper) http.RoundTripper {
	return follower{breaker: b, inner: rt}
}

type follower struct {
	breaker *breaker
	inner   http.RoundTripper
}

func (f follower) RoundTrip(req *http.Request) (*http.Response, error) {
	b := f.breaker
	if b.cause.Load() != nil || b.state.State() == gobreaker.StateOpen {
		requests.WithLabelValues(string(b.kind), "broken").Inc()
		return nil, b.unreachable(errBreakerOpen)
	}
	res, err := f.inner.RoundTrip(req)
	b.count(res, err)
	return res, err
}

// CloseIdleConnections forwards to the wrapped transport.
func (f follower) CloseIdleConnections() { closeIdle(f.inner) }

// unreachable returns an UnreachableError with the best known cause: a reported outage, a rejected IP address, or else the given error.
func (b *breaker) unreachable(fallback error) error {
	if c := b.cause.Load(); c != nil {
		return &UnreachableError{Context: b.name, Err: *c}
	}
	if r := b.refused.Load(); r != nil {
		return &UnreachableError{Context: b.name, Err: r}
	}
	return &UnreachableError{Context: b.name, Err: fallback}
}

// A credentialRefusedError represents a 401 response, for example after the credential was revoked.
type credentialRefusedError struct{}

func (credentialRefusedError) Error() string {
	return "the API server refuses the credential (401 Unauthorized): the credential is wrong, has expired or was revoked"
}

// ConditionReason implements [Cause].
func (credentialRefusedError) ConditionReason() xpv2.ConditionReason {
	return steading.ReasonCredentialRefused
}

func refusalIn(err error) *addressfilter.RefusedError {
	var r *addressfilter.RefusedError
	errors.As(err, &r)
	return r
}
