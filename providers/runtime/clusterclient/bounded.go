package clusterclient

import (
	"fmt"
	"io"
	"mime"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// These limits, in bytes of memory, apply to all of a tenant's clusters together. They are needed because tenants control the API servers
// of their clusters, but share the provider's memory.
const (
	// maxAnswers limits the total size of the responses that are being read at one time.
	maxAnswers = 32 << 20
	// maxEvent limits one watch event. By default, etcd limits objects to 1.5 MiB.
	maxEvent = 4 << 20
	// maxKept limits the informer caches.
	maxKept = 64 << 20
)

// tenantMemory tracks the memory used for all of a tenant's clusters.
type tenantMemory struct {
	answers          budget
	stored, gathered atomic.Int64
}

// These are the estimated memory overheads, in bytes, of a decoded JSON array element and object member. The element cost is high because
// an element as short as {} can be decoded into a whole Pod.
const (
	elementCost = 512
	memberCost  = 32
)

// An ExcessError means that a cluster's response was dropped to protect the provider's memory.
type ExcessError struct{ what string }

func (e *ExcessError) Error() string { return e.what }

// ConditionReason implements [Cause].
func (*ExcessError) ConditionReason() xpv2.ConditionReason { return steading.ReasonWrongAnswer }

func excess(what string, most int) *ExcessError {
	return &ExcessError{fmt.Sprintf("the API server %s would take more than %d MiB of the provider's memory: check that it is a Kubernetes API server, and look for unusually many or large objects on this context and the tenant's other contexts",
		what, most>>20)}
}

// Bounded wraps a transport for a tenant's API server. It limits the decoded size of responses, and accepts only JSON and text, whose size
// it can estimate. A response that is too large or has another content type fails with an [ExcessError].
func Bounded(rt http.RoundTripper) http.RoundTripper { return (&budget{}).bound(nil)(rt) }

// errConcurrentLimit rejects a response that exceeds the limit only because of concurrent responses. The caller retries.
var errConcurrentLimit = &ExcessError{fmt.Sprintf("concurrent responses from the API servers of the tenant's contexts would take more than %d MiB of the provider's memory; the request will be retried", maxAnswers>>20)}

// A budget counts the memory of the responses being read.
type budget struct{ used atomic.Int64 }

// bound returns a wrapper that charges responses to the budget. It calls onExcess, if set, for an unacceptable response.
func (b *budget) bound(onExcess func(*ExcessError)) func(http.RoundTripper) http.RoundTripper {
	return func(rt http.RoundTripper) http.RoundTripper {
		return &bounded{inner: rt, budget: b, onExcess: onExcess}
	}
}

type bounded struct {
	inner    http.RoundTripper
	budget   *budget
	onExcess func(*ExcessError)
}

func (b *bounded) RoundTrip(req *http.Request) (*http.Response, error) {
	upgrade := req.Header.Get("Upgrade") != ""
	if !upgrade { // The API server forwards an upgrade to the kubelet, which responds with 406 if only JSON is accepted.
		req = req.Clone(req.Context())
		req.Header.Set("Accept", jsonOnly(req.Header.Get("Accept")))
	}
	res, err := b.inner.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	if res.StatusCode == http.StatusSwitchingProtocols && upgrade {
		return res, nil // The connection was upgraded and is not limited here. Its reader must set a limit, as Exec does.
	}
	a := &answerBody{body: res.Body, bounded: b, watch: isWatch(req)}
	switch kind, _, err := mime.ParseMediaType(res.Header.Get("Content-Type")); {
	case err != nil, strings.HasPrefix(kind, "text/"):
		// Mark the body as plain text, which client-go uses only as an error message. Without a content type, client-go would decode the
		// body.
		res.Header.Set("Content-Type", "text/plain")
	case kind == "application/json":
		a.json = &jsonCost{}
	default:
		res.Body.Close() //nolint:errcheck,gosec // The body is discarded.
		return nil, b.exceeded(&ExcessError{fmt.Sprintf("the API server returned %s instead of JSON: check that it is a Kubernetes API server", kind)})
	}
	res.Body = a
	return res, nil
}

func (b *bounded) exceeded(over *ExcessError) *ExcessError {
	if b.onExcess != nil {
		b.onExcess(over)
	}
	return over
}

// CloseIdleConnections forwards to the wrapped transport.
func (b *bounded) CloseIdleConnections() { closeIdle(b.inner) }

// jsonOnly removes other media types from an Accept header, because their decoded size cannot be estimated.
func jsonOnly(accept string) string {
	var left []string
	for part := range strings.SplitSeq(accept, ",") {
		if part = strings.TrimSpace(part); strings.HasPrefix(part, "application/json") {
			left = append(left, part)
		}
	}
	if left == nil {
		return "application/json"
	}
	return strings.Join(left, ",")
}

func isWatch(req *http.Request) bool {
	w := req.URL.Query().Get("watch")
	return w == "true" || w == "1"
}

// An answerBody wraps a decompressed response body. It estimates the memory cost of the body as it is read, and fails when the cost exceeds
// a limit.
type answerBody struct {
	*bounded
	body  io.ReadCloser
	watch bool
	json  *jsonCost // nil for text

	mu     sync.Mutex
	closed bool
	held   int64 // bytes charged to the budget
	over   *ExcessError
}

func (a *answerBody) Read(p []byte) (int, error) {
	n, err := a.body.Read(p)
	if over := a.count(p[:n]); over != nil {
		return 0, over
	}
	return n, err
}

// Close releases the body's part of the budget.
func (a *answerBody) Close() error {
	a.mu.Lock()
	a.closed = true
	a.hold(0)
	a.mu.Unlock()
	return a.body.Close()
}

func (a *answerBody) count(p []byte) *ExcessError {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.over != nil || a.closed {
		return a.over
	}
	switch held := a.weigh(p); {
	case a.watch && held > maxEvent:
		a.over = a.exceeded(excess("sent a watch event that", maxEvent))
	case held > maxAnswers:
		a.over = a.exceeded(excess("sent responses that", maxAnswers))
	case a.hold(held) > maxAnswers:
		a.over = errConcurrentLimit
	}
	return a.over
}

// weigh returns the estimated memory cost of the response up to and including p. For a watch, the cost is reset after each complete event,
// unless that event exceeded maxEvent.
func (a *answerBody) weigh(p []byte) int64 {
	if a.json == nil {
		return a.held + int64(len(p))
	}
	held := a.held
	for _, c := range p {
		cost, ended := a.json.next(c)
		held += cost
		if ended && a.watch && held <= maxEvent {
			held = 0
		}
	}
	return held
}

// hold sets the number of bytes that this body charges to the budget, and returns the budget's new total.
func (a *answerBody) hold(held int64) int64 {
	used := a.budget.used.Add(held - a.held)
	a.held = held
	return used
}

// jsonCost estimates the decoded size of a JSON stream, byte by byte. For invalid JSON it covers at least the part that a decoder
// reads.
type jsonCost struct {
	quoted, escaped bool
	open            []byte // stack of open brackets
}

// next returns the estimated memory cost of the byte c, and whether c ends a top-level value.
func (j *jsonCost) next(c byte) (cost int64, ended bool) {
	switch {
	case j.escaped:
		j.escaped = false
	case j.quoted:
		j.escaped, j.quoted = c == '\\', c != '"'
	default:
		return j.mark(c)
	}
	return 1, false
}

// mark implements next for a byte that is not inside a JSON string.
func (j *jsonCost) mark(c byte) (cost int64, ended bool) {
	switch c {
	case '"':
		j.quoted = true
	case '{', '[':
		j.open = append(j.open, c)
		return 1 + j.another(), false
	case ',':
		return 1 + j.another(), false
	case '}', ']':
		if len(j.open) > 0 {
			j.open = j.open[:len(j.open)-1]
			return 1, len(j.open) == 0
		}
	}
	return 1, false
}

// another returns the cost of one more entry in the innermost array or object.
func (j *jsonCost) another() int64 {
	if len(j.open) > 0 && j.open[len(j.open)-1] == '[' {
		return elementCost
	}
	return memberCost
}
