package proxy

import (
	"bytes"
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

// maxVerified limits the number of verified credentials that are cached for one environment.
const maxVerified = 128

// An environment is the gate's state for one environment, which persists across changes of its route.
type environment struct {
	name  string
	route atomic.Pointer[routeSnapshot]

	mu sync.Mutex
	// open contains the requests that are held or being forwarded, each with its cancel function.
	open map[*visit]context.CancelFunc
	held int
	reports
}

// A routeSnapshot is an immutable snapshot of a route.
type routeSnapshot struct {
	route.Route
	// replaced is closed when a newer snapshot replaces this one.
	replaced chan struct{}

	mu sync.Mutex
	// verified caches verified credentials, to avoid checking a signature on each request.
	verified map[string]*ticket.Pass
}

func newEnvironment(name string) *environment {
	e := &environment{name: name, open: map[*visit]context.CancelFunc{}}
	e.route.Store(&routeSnapshot{replaced: make(chan struct{})})
	return e
}

func (e *environment) current() *routeSnapshot { return e.route.Load() }

func (e *environment) replace(r route.Route) {
	next := &routeSnapshot{Route: r, replaced: make(chan struct{})}
	e.mu.Lock()
	defer e.mu.Unlock()
	before := e.route.Swap(next)
	close(before.replaced)
	e.follow(r.State)
	for v, end := range e.open {
		if r.Restore != "" || !next.admits(v.host, v.path, v.visitor) || v.visitor != nil && !bytes.Equal(r.PublicKey, before.PublicKey) {
			end()
		}
	}
}

// enter registers a request until leave is called. The returned context is canceled when a new route would reject the request, or its
// credential is revoked.
func (e *environment) enter(ctx context.Context, v *visit) (_ context.Context, leave func()) {
	ctx, end := context.WithCancel(ctx)
	e.mu.Lock()
	defer e.mu.Unlock()
	e.open[v] = end
	e.used = e.used || e.current().State == route.Running
	stop := v.recheckAfterGrace(end)
	return ctx, func() {
		stop()
		end()
		e.mu.Lock()
		defer e.mu.Unlock()
		delete(e.open, v)
	}
}

// hold counts a request as waiting for the environment's start, until the caller calls release. It returns nil if too many requests are
// already waiting.
func (g *Gate) hold(e *environment) (release func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.held >= maxHeldEach || g.held.Load() >= maxHeldAll {
		g.metrics.overflows.Inc()
		return nil
	}
	e.held++
	g.metrics.held.Inc()
	g.held.Add(1)
	return func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		e.held--
		g.metrics.held.Dec()
		g.held.Add(-1)
	}
}

// admits reports whether a visitor may open a path of a host. A nil visitor is not signed in.
func (r *routeSnapshot) admits(host, path string, who *ticket.Visitor) bool {
	switch way, _ := r.Match(host, path); way.Access {
	case route.AccessPublic:
		return true
	case route.AccessSignedIn:
		return who != nil
	case route.AccessOwners, route.AccessTeam:
		return who != nil && (who.Guest || r.Owners.Include(who.User, who.Groups) || r.Team.Admits(way.Access, who.User, who.Groups))
	default:
		return false
	}
}

// secret returns the key that signs the route's sessions. It includes the platform's public key, so that a new platform key invalidates all
// sessions.
func (r *routeSnapshot) secret(cookieKey []byte) []byte { return slices.Concat(cookieKey, r.PublicKey) }

// verify returns the credential in a session or a token, if it is valid for the host.
func (r *routeSnapshot) verify(kind ticket.Kind, text, host string, cookieKey []byte) (*ticket.Pass, error) {
	r.mu.Lock()
	p := r.verified[text]
	r.mu.Unlock()
	if p != nil {
		return p, p.Check(kind, r.UID, host)
	}
	var err error
	if kind == ticket.Session {
		p, err = ticket.Unseal(text, r.secret(cookieKey))
	} else {
		p, err = ticket.Verify(text, r.PublicKey)
	}
	if err == nil {
		err = p.Check(kind, r.UID, host)
	}
	if err != nil {
		return nil, err
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.verified) == 0 || len(r.verified) >= maxVerified {
		r.verified = map[string]*ticket.Pass{}
	}
	r.verified[strings.Clone(text)] = p // Clone the text, so that the cache does not retain the whole header.
	return p, nil
}
