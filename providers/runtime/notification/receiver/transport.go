package receiver

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptrace"
	"strconv"
	"sync"
	"sync/atomic"
	"time"
)

const (
	// maxResponse limits how much of a response is read.
	maxResponse = 1 << 20
	// maxRetryAfter limits the delay that a server can request.
	maxRetryAfter = 24 * time.Hour
	// cloudflareTimeout is the status that Cloudflare returns in place of 504.
	cloudflareTimeout = 524
)

// A recorder is the transport of one delivery, and records the results of its requests. Shoutrrr's services ignore some failures, and retry
// others by themselves, so a recorder returns every response but a success as an error.
//
// That includes redirects, because a redirected POST becomes a GET without the message, and because a redirect to a sign-in page would count
// as a delivery.
type recorder struct {
	// ctx replaces the contexts of the requests, which have shorter timeouts or none.
	ctx context.Context //nolint:containedctx // Shoutrrr's services take no context.

	mu sync.Mutex
	// accepted lists the successful requests, and failure describes the first other one.
	accepted []exchange
	failure  *DeliveryError
}

// An exchange is the method of a request with the body of its response.
type exchange struct {
	method   string
	response []byte
}

// RoundTrip implements http.RoundTripper. Its errors are of the type [*DeliveryError].
func (r *recorder) RoundTrip(req *http.Request) (*http.Response, error) {
	response, body, failure := perform(r.ctx, req)
	r.mu.Lock()
	defer r.mu.Unlock()
	if failure != nil {
		r.failure = cmp.Or(r.failure, failure)
		return nil, failure
	}
	r.accepted = append(r.accepted, exchange{req.Method, body})
	return response, nil
}

// perform uses the default transport, which applies the process's proxy and CA settings.
func perform(ctx context.Context, req *http.Request) (*http.Response, []byte, *DeliveryError) {
	var written atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{WroteRequest: func(w httptrace.WroteRequestInfo) { written.Store(w.Err == nil) }})
	response, err := http.DefaultTransport.RoundTrip(req.WithContext(ctx))
	if err != nil {
		failure := describe(err, connectionLost)
		failure.MayHaveArrived = written.Load()
		return nil, nil, failure
	}
	defer response.Body.Close() //nolint:errcheck // The status is known.
	switch code := response.StatusCode; code / 100 {
	case 2:
		body, _ := io.ReadAll(io.LimitReader(response.Body, maxResponse)) // The status confirms the request, even if the body is cut off.
		response.Body = io.NopCloser(bytes.NewReader(body))
		return response, body, nil
	case 3:
		return nil, nil, &DeliveryError{cause: "the server returned a redirect, which is not followed"}
	default:
		return nil, nil, &DeliveryError{
			cause: fmt.Sprintf("the server returned the HTTP status %d", code), RetryAfter: retryAfter(response.Header),
			MayHaveArrived: code == http.StatusGatewayTimeout || code == cloudflareTimeout,
		}
	}
}

// retryAfter returns the delay in the header Retry-After, or zero. A date is compared with the server's clock.
func retryAfter(header http.Header) time.Duration {
	value := header.Get("Retry-After")
	seconds, err := strconv.ParseFloat(value, 64) // Discord sends fractions.
	if err != nil {
		ends, errEnds := http.ParseTime(value)
		now, errNow := http.ParseTime(header.Get("Date"))
		if errEnds == nil && errNow == nil {
			seconds = ends.Sub(now).Seconds()
		}
	}
	if seconds > 0 {
		return time.Duration(min(seconds, maxRetryAfter.Seconds()) * float64(time.Second))
	}
	return 0
}

// okField returns the field "ok" of a JSON response, or nil if there is none.
func okField(body []byte) *bool {
	var response struct {
		OK *bool `json:"ok"`
	}
	_ = json.Unmarshal(body, &response) // Other content has no such field.
	return response.OK
}
