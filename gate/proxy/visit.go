package proxy

import (
	"context"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

// watchFor is how long the waiting page's long-poll request stays open.
const watchFor = 20 * time.Second

// A visit is one request to a host that has a route.
type visit struct {
	gate  *Gate
	env   *environment
	route *routeSnapshot
	host  string
	// path is the request path that is matched against the route, to determine the access and the backends.
	path string
	// visitor is nil on a public host or path.
	visitor *ticket.Visitor
	// credential is the verified token or session that identifies the visitor.
	credential *ticket.Pass

	w http.ResponseWriter
	r *http.Request
}

// pathOf returns a request's path as the app will receive it. For the waiting page's long-poll request, it returns the path that the page
// is waiting for.
func pathOf(r *http.Request) string {
	if r.URL.Path == httpproto.WaitPath {
		return r.URL.Query().Get(httpproto.ParamPrefix)
	}
	return r.URL.EscapedPath()
}

// matchedPath returns the route's settings for the request's host and path. The result admits nobody if the route does not have the host.
func (v *visit) matchedPath() route.Path {
	way, _ := v.route.Match(v.host, v.path)
	return way
}

func (v *visit) admitted() bool { return v.route.admits(v.host, v.path, v.visitor) && !v.revoked() }

// backends returns the backends to which the request may be forwarded now.
func (v *visit) backends() []string {
	if v.route.State != route.Running && v.route.State != route.Starting {
		return nil
	}
	return v.matchedPath().Backends
}

// cannotWake reports whether the environment has to be started, but this request is not allowed to trigger the start. Such a request must
// not be held either, because the gate keeps requesting a start while any request is held.
func (v *visit) cannotWake() bool { return wakes(v.route.State) && !v.matchedPath().Wake }

// serveApp forwards the request to the app, at most once. Until the app accepts connections, a browser gets the waiting page, and other clients
// are held.
func (v *visit) serveApp(ctx context.Context) {
	ctx, leave := v.env.enter(ctx, v)
	defer leave()
	var until time.Time
	for !v.refuse() && !v.forward(ctx) {
		if v.cannotWake() {
			v.show(stopped(v.route))
			return
		}
		v.gate.requestStart(v.env)
		if errorpage.Navigation(v.r) || v.route.State == route.Stopped {
			v.show(v.waiting())
			return
		}
		if until.IsZero() {
			until = time.Now().Add(v.gate.o.Hold)
		}
		release := v.gate.hold(v.env)
		if release == nil {
			v.show(tooManyWaiting())
			return
		}
		news := v.await(ctx, until)
		release()
		if !news {
			if !v.refuse() {
				v.show(v.timedOut())
			}
			return
		}
	}
}

// refuse loads the newest route. If that route rejects the request, it writes the response and returns true.
func (v *visit) refuse() bool {
	v.route = v.env.current()
	_, routed := v.route.Match(v.host, v.path)
	switch {
	case !routed:
		v.show(unknownHost)
	case v.route.Restore != "":
		v.show(restoring())
	case v.admitted():
		return false
	case v.visitor == nil, v.revoked():
		v.show(needsToken(v.route, ""))
	default:
		v.show(v.notInvited(v.r.URL.RequestURI()))
	}
	return true
}

// await waits until the route changes or a backend accepts a connection. It returns false if the deadline passes or the request is canceled
// first.
func (v *visit) await(ctx context.Context, until time.Time) bool {
	ctx, cancel := context.WithDeadline(ctx, until)
	defer cancel()
	for ctx.Err() == nil {
		select {
		case <-ctx.Done():
		case <-v.route.replaced:
			return true
		case probe := <-v.gate.backends.probe(ctx, v.backends()):
			if probe.Err == nil {
				return true
			}
		}
	}
	return false
}

// watch serves the waiting page's long-poll request. It responds with 200 when a reload would show something different, and otherwise with
// 204 after a timeout.
func (v *visit) watch(ctx context.Context) {
	v.w.Header().Set("Cache-Control", "no-store")
	if v.cannotWake() {
		return
	}
	release := v.gate.hold(v.env)
	if release == nil {
		v.show(tooManyWaiting())
		return
	}
	defer release()
	seen, until := v.r.URL.Query().Get("seen"), time.Now().Add(watchFor)
	for seen == v.route.progress() && v.admitted() {
		v.gate.requestStart(v.env)
		if !v.await(ctx, until) {
			v.w.WriteHeader(http.StatusNoContent)
			return
		}
		if v.route == v.env.current() {
			return // A backend has answered.
		}
		v.route = v.env.current()
	}
}

// progress returns a digest of the route's fields that the waiting page shows.
func (r *routeSnapshot) progress() string {
	return ticket.Digest(string(r.State) + r.Message + r.Restore)
}

func (v *visit) show(p errorpage.Page) {
	if v.visitor != nil {
		p.User = v.visitor.User
	}
	if o, counts := outcomes[p.Status]; counts {
		v.gate.metrics.count(o)
	}
	p.Write(v.w, v.r)
}

// cookies returns the cookie settings of the host. It assumes TLS on all hosts except local ones, so a client cannot get an insecure cookie
// there, regardless of its headers.
func (v *visit) cookies() httpproto.Cookies {
	return httpproto.Cookies{Plain: httpproto.Local(v.host) && v.r.Header.Get("X-Forwarded-Proto") != "https"}
}

// origin returns the origin of a host of this environment, with the scheme and the port that the browser used.
func (v *visit) origin(host string) string {
	_, port, _ := net.SplitHostPort(v.r.Host)
	if port != "" {
		host = net.JoinHostPort(host, port)
	}
	if v.cookies().Plain {
		return "http://" + host
	}
	return "https://" + host
}

// redirect redirects to a path on this host, and never to another host.
func (v *visit) redirect(path string) { errorpage.Redirect(v.w, v.origin(v.host)+ownPath(path)) }

// ownPath returns path if it can safely be appended to an origin, and otherwise "/".
func ownPath(path string) string {
	if !strings.HasPrefix(path, "/") || strings.HasPrefix(path, httpproto.Reserved) || len(path) > httpproto.MaxReturn {
		return "/"
	}
	return path
}
