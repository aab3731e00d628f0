package cluster

import (
	"context"
	"io"
	"math/rand/v2"
	"net/http"
	"net/url"
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// A state holds the result of a monitor's last probe.
type state struct {
	// tried is false until the first probe ends.
	tried bool
	// problem is nil if the endpoint is reachable.
	problem *UnreachedError
	answer
}

func (s state) up() bool { return s.tried && s.problem == nil }

func (s state) same(o state) bool {
	if s.tried != o.tried || s.answer != o.answer || (s.problem == nil) != (o.problem == nil) {
		return false
	}
	return s.problem == nil || *s.problem == *o.problem
}

// probeIntervals holds a monitor's probe intervals.
type probeIntervals struct {
	// first and most are the initial and the maximum backoff for an unreachable endpoint. Only the monitor retries such an endpoint.
	first, most time.Duration
	// blind is the probe interval if the credential does not have permission to watch.
	blind time.Duration
	// proof is the probe interval during a watch. Probes are needed to detect a revoked credential: the API server authenticates a watch
	// only at its start, and serves it for up to an hour after the revocation.
	proof time.Duration
}

var defaultIntervals = probeIntervals{first: time.Second, most: 10 * time.Second, blind: 30 * time.Second, proof: 30 * time.Second}

// A monitor probes one endpoint and then watches it, to detect broken connections, server upgrades and changed admission policies.
type monitor struct {
	endpoint Endpoint
	pace     probeIntervals
	enqueue  func()
	cancel   context.CancelFunc
	reprobes chan struct{}

	mu          sync.Mutex
	seen        state
	guardClient client.Client
}

func (l *monitor) state() state {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.seen
}

// client returns the client for roles and policies, creating it on first use.
func (l *monitor) client() (client.Client, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.guardClient != nil {
		return l.guardClient, nil
	}
	c, err := newGuardClient(l.endpoint.Config())
	if err != nil {
		return nil, err
	}
	l.guardClient = c
	return c, nil
}

// run alternates between probing and watching until ctx is done.
func (l *monitor) run(ctx context.Context) {
	c, err := l.endpoint.client()
	if err != nil {
		l.record(state{tried: true, problem: problemOf(err)})
		return
	}
	defer c.CloseIdleConnections()
	failed, ended := l.pace.first, l.pace.first // backoffs after a failed probe and after a short watch
	for ctx.Err() == nil {
		s := l.check(ctx, c)
		if ctx.Err() != nil {
			return
		}
		l.record(s)
		if !s.up() {
			c.CloseIdleConnections()
			pause(ctx, jittered(failed))
			failed = min(2*failed, l.pace.most)
			continue
		}
		failed = l.pace.first
		began := time.Now()
		l.watch(ctx, c)
		if time.Since(began) > l.pace.most {
			ended = l.pace.first
			continue
		}
		// Back off from a server that keeps ending watches early.
		pause(ctx, jittered(ended))
		ended = min(2*ended, l.pace.blind)
	}
}

// check probes the endpoint. An endpoint that was reachable must fail two probes in a row to count as unreachable.
func (l *monitor) check(ctx context.Context, c *http.Client) state {
	a, err := l.endpoint.probe(ctx, c)
	if err != nil && l.state().up() {
		pause(ctx, l.pace.first)
		a, err = l.endpoint.probe(ctx, c)
	}
	if err != nil {
		return state{tried: true, problem: problemOf(err)}
	}
	return state{tried: true, answer: a}
}

// record stores a probe's result, and enqueues the Cluster if the result changed. After a failure, the version, user and UID from the last
// successful probe are retained.
func (l *monitor) record(s state) {
	l.mu.Lock()
	if s.problem != nil {
		s.answer = l.seen.answer
	}
	changed := !l.seen.same(s)
	l.seen = s
	l.mu.Unlock()
	if changed {
		l.enqueue()
	}
}

// watched lists the watch requests in order of preference. The first watches the admission policies, to detect drift. The fallback watches
// the namespace kube-system, which every cluster has.
var watched = []string{
	"/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies?" + url.Values{
		"watch": {"true"}, "allowWatchBookmarks": {"true"}, "labelSelector": {names.LabelManagedBy + "=" + names.ManagedBy}}.Encode(),
	"/api/v1/namespaces?" + url.Values{
		"watch": {"true"}, "allowWatchBookmarks": {"true"}, "fieldSelector": {"metadata.name=kube-system"}}.Encode(),
}

// reprobe requests an immediate probe after a request to the endpoint failed.
func (l *monitor) reprobe() {
	select {
	case l.reprobes <- struct{}{}:
	default:
	}
}

// probePeriodically probes periodically and on request, until a probe fails or ctx is done.
func (l *monitor) probePeriodically(ctx context.Context, c *http.Client) {
	for {
		t := time.NewTimer(jittered(l.pace.proof))
		select {
		case <-ctx.Done():
			t.Stop()
			return
		case <-l.reprobes:
			t.Stop()
		case <-t.C:
		}
		if _, err := l.endpoint.probe(ctx, c); err != nil {
			return
		}
	}
}

// watch blocks until the watch ends or a probe fails.
func (l *monitor) watch(ctx context.Context, c *http.Client) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		defer cancel()
		l.probePeriodically(ctx, c)
	}()
	for i, path := range watched {
		res, err := l.open(ctx, c, path)
		if err != nil {
			return
		}
		if res.StatusCode != http.StatusOK {
			res.Body.Close() //nolint:errcheck,gosec // The body is discarded.
			continue
		}
		l.read(res.Body, i == 0)
		return
	}
	pause(ctx, jittered(l.pace.blind))
}

func (l *monitor) open(ctx context.Context, c *http.Client, path string) (*http.Response, error) {
	req, err := l.endpoint.request(ctx, http.MethodGet, path, nil)
	if err != nil {
		return nil, err
	}
	return c.Do(req)
}

// read drains a watch and, if guard is true, enqueues the Cluster on each event. The events are not decoded, because the controller reads
// the objects itself.
func (l *monitor) read(stream io.ReadCloser, guard bool) {
	defer stream.Close() //nolint:errcheck // The watch has already ended when Close runs.
	buf := make([]byte, 32<<10)
	for {
		n, err := stream.Read(buf)
		if n > 0 && guard {
			l.enqueue()
		}
		if err != nil {
			return
		}
	}
}

func pause(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	}
}

// jittered varies d by up to 10%.
func jittered(d time.Duration) time.Duration {
	return d + time.Duration((rand.Float64()-0.5)*0.2*float64(d)) //nolint:gosec // Jitter needs no secure randomness.
}
