// Package proxy implements the gate, an auth proxy. It authenticates visitors, holds their requests while an environment starts, and
// forwards them. It accesses Kubernetes only through a [Cluster].
package proxy

import (
	"cmp"
	"context"
	"crypto/rand"
	"log/slog"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
)

// DefaultHold is the default time that a request waits for its environment to start. It is below the one-minute timeout of many load
// balancers.
const DefaultHold = 55 * time.Second

// Limits on the number of requests that wait for an environment to start: for each environment, and in total.
const (
	maxHeldEach = 500
	maxHeldAll  = 4000
)

// A Cluster stores the data that a gate writes. A route has the name of its ConfigMap.
type Cluster interface {
	// Annotate sets annotations on a route.
	Annotate(ctx context.Context, name string, annotations map[string]string) error
	// Spend records the use of a ticket for all replicas. It returns false if the ticket was used before.
	Spend(ctx context.Context, name, ticket string, expires int64) (bool, error)
}

// Options of a gate.
type Options struct {
	Cluster Cluster
	// CookieKey signs sessions. All replicas use the same key.
	CookieKey []byte
	// Hold is how long a request waits for its environment to start. Default: [DefaultHold].
	Hold time.Duration
	// Dial connects to a backend. Default: a net.Dialer.
	Dial DialFunc
	// Metrics registers the metrics. Optional.
	Metrics prometheus.Registerer
	Log     *slog.Logger
}

// A Gate serves the hosts of its routes. It writes to its cluster only while [Gate.Report] runs.
type Gate struct {
	o        Options
	backends *backends
	metrics  metrics
	spent    spent
	held     atomic.Int32
	origins  atomic.Pointer[route.Origins]
	// replica is a random name for this replica. It distinguishes this replica's confirmations of a restore from those of other replicas.
	replica string
	// urgent signals to Report that a write is due before its next tick.
	urgent chan struct{}

	mu     sync.RWMutex
	byName map[string]*environment
	byHost map[string]*environment
}

// New returns a gate without routes.
func New(o Options) *Gate {
	o.Hold = cmp.Or(o.Hold, DefaultHold)
	return &Gate{
		o: o, backends: newBackends(o.Dial), urgent: make(chan struct{}, 1), replica: rand.Text(),
		byName: map[string]*environment{}, byHost: map[string]*environment{}, metrics: newMetrics(o.Metrics),
	}
}

// Set adds or replaces a route. Open requests continue, unless the new route would reject them.
func (g *Gate) Set(name string, r route.Route) {
	g.mu.Lock()
	defer g.mu.Unlock()
	e := g.byName[name]
	if e == nil {
		e = newEnvironment(name)
	}
	for _, h := range e.current().Hosts {
		if g.byHost[h.Name] == e {
			delete(g.byHost, h.Name)
		}
	}
	e.replace(r)
	for _, h := range r.Hosts {
		g.byHost[h.Name] = e
	}
	if g.byName[name] = e; len(r.Hosts) == 0 && r.Restore == "" {
		delete(g.byName, name)
	}
	if r.Restore != "" {
		g.triggerReport()
	}
}

// Remove removes a route, and cancels its requests.
func (g *Gate) Remove(name string) { g.Set(name, route.Route{}) }

// ServeHTTP handles a request to an environment's host. It authenticates the visitor first, so that unauthenticated clients can neither
// start an environment nor learn anything about it.
func (g *Gate) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	host := httpproto.Hostname(r.Host)
	g.mu.RLock()
	e := g.byHost[host]
	g.mu.RUnlock()
	if e == nil {
		g.metrics.count(outcomeUnknown)
		unknownHost.Write(w, r)
		return
	}
	v := &visit{gate: g, env: e, route: e.current(), host: host, path: pathOf(r), w: w, r: r}
	switch {
	case v.route.Restore != "":
		v.show(restoring())
	case v.matchedPath().Access != route.AccessPublic && !v.signIn(r.Context()):
	case r.URL.Path == httpproto.WaitPath:
		v.watch(r.Context())
	case r.URL.Path == httpproto.EnterPath, r.URL.Path == httpproto.JoinPath, r.URL.Path == httpproto.SignInPath, r.URL.Path == httpproto.SignOutPath:
		v.redirect("/") // The host does not require sign-in, or no longer does.
	default:
		v.serveApp(r.Context())
	}
}
