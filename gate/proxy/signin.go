package proxy

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// Cookies of a gate.
const (
	sessionCookie = "session"
	// browserCookie contains a random value. A ticket from the login service is bound to it, and is invalid in any other browser.
	browserCookie = "browser"
	browserLife   = time.Hour
)

var (
	errSpent        = errors.New("the link was used before")
	errOtherBrowser = errors.New("the sign-in began in another browser, or this browser does not store cookies")
)

// signIn authenticates the visitor of a host that requires sign-in. It returns false if it has already written the response.
func (v *visit) signIn(ctx context.Context) bool {
	switch path := v.r.URL.Path; {
	case !httpproto.Local(v.host) && v.r.Header.Get("X-Forwarded-Proto") == "http":
		v.withoutTLS()
	case path == httpproto.EnterPath:
		v.redeem(ctx)
	case path == httpproto.SignInPath:
		v.toLogin(v.r.URL.Query().Get(httpproto.ParamReturn), v.r.URL.Query().Has(httpproto.ParamAgain))
	case path == httpproto.JoinPath:
		v.join()
	case path == httpproto.SignOutPath:
		v.signOut()
	case v.isOwnPreflight():
		v.allowPreflight()
	default:
		return v.identify()
	}
	return false
}

// withoutTLS responds to a plain HTTP request, without accepting a cookie or a token. It shows a link to the https URL instead of
// redirecting. A redirect would loop behind a load balancer that terminates TLS without reporting it.
func (v *visit) withoutTLS() {
	p := needsTLS
	p.Link = errorpage.Link{Label: "Open with https", URL: "https://" + v.host + ownPath(v.r.URL.RequestURI())}
	v.show(p)
}

func (v *visit) identify() bool {
	if token := v.r.Header.Get(httpproto.HeaderToken); token != "" {
		p, err := v.verify(ticket.Token, token)
		if err != nil {
			v.show(needsToken(v.route, fmt.Sprintf("The token was refused: %s.", err)))
			return false
		}
		return v.admit(p, "/")
	}
	switch p := v.session(); {
	case p == nil && errorpage.Navigation(v.r):
		v.toLogin(v.r.URL.RequestURI(), false)
	case p == nil:
		v.show(needsToken(v.route, ""))
	case v.isCrossOrigin():
		v.show(crossOriginRejected)
	default:
		return v.admit(p, v.r.URL.RequestURI()) && !v.refer(*p)
	}
	return false
}

// admit reports whether the route admits the visitor. If not, it writes the rejection and deletes the session cookie, so that the next
// sign-in reads the user's groups again.
func (v *visit) admit(p *ticket.Pass, path string) bool {
	v.visitor = &p.Visitor
	v.credential = p
	if v.admitted() {
		return true
	}
	if p.Kind == ticket.Session {
		v.cookies().Set(v.w, sessionCookie, "", 0)
	}
	v.show(v.notInvited(path))
	return false
}

// verify returns the credential in a cookie or a token, if it is valid for this host and not revoked.
func (v *visit) verify(kind ticket.Kind, text string) (*ticket.Pass, error) {
	p, err := v.route.verify(kind, text, v.host, v.gate.o.CookieKey)
	if err != nil {
		return nil, err
	}
	return p, v.gate.checkOrigin(p)
}

// session returns the browser's valid session, or nil.
func (v *visit) session() *ticket.Pass {
	for _, c := range v.r.CookiesNamed(v.cookies().Name(sessionCookie)) {
		if p, err := v.verify(ticket.Session, c.Value); err == nil {
			return p
		}
	}
	return nil
}

// toLogin redirects the browser to the login service, which redirects it back with a ticket for the path.
func (v *visit) toLogin(path string, again bool) {
	if v.route.Login == "" {
		v.show(needsPlugin(v.route))
		return
	}
	browser := rand.Text()
	if c, err := v.r.Cookie(v.cookies().Name(browserCookie)); err == nil && len(c.Value) == len(browser) {
		browser = c.Value // Reuse the value: another tab may be signing in with it.
	}
	v.cookies().Set(v.w, browserCookie, browser, browserLife)
	query := url.Values{httpproto.ParamReturn: {v.origin(v.host) + ownPath(path)}, httpproto.ParamBrowser: {ticket.Digest(browser)}}
	if again {
		query.Set(httpproto.ParamAgain, "true")
	}
	errorpage.Redirect(v.w, v.route.Login+httpproto.StartPath+"?"+query.Encode())
}

// redeem exchanges a ticket for a session.
func (v *visit) redeem(ctx context.Context) {
	p, err := ticket.Verify(v.r.URL.Query().Get(httpproto.ParamTicket), v.route.PublicKey)
	if err != nil {
		v.show(v.badTicket(err))
		return
	}
	err = cmp.Or(p.Check(ticket.Ticket, v.route.UID, v.host), v.gate.checkOrigin(p))
	if err == nil {
		err = v.spend(ctx, p)
	}
	switch {
	case err != nil && p.Host == v.host && v.session() != nil:
		v.redirect(p.Path) // Already signed in: the back button, or a second tab, reused the ticket.
	case err != nil:
		v.show(v.badTicket(err))
	case v.admit(p, p.Path):
		if err := v.setSession(sessionFrom(p)); err != nil {
			v.show(v.badTicket(err))
			return
		}
		v.redirect(p.Path)
	}
}

// sessionFrom returns the session that a ticket or a referral is exchanged for.
func sessionFrom(p *ticket.Pass) ticket.Pass {
	return ticket.Pass{
		Visitor: p.Visitor, Origin: p.Origin, Kind: ticket.Session, Environment: p.Environment, Host: p.Host, Expires: p.SessionEnds, Hosts: p.Hosts,
	}
}

func (v *visit) setSession(session ticket.Pass) error {
	sealed, err := session.Seal(v.secret())
	if err == nil {
		v.cookies().Set(v.w, sessionCookie, sealed, time.Until(time.Unix(session.Expires, 0)))
	}
	return err
}

func (v *visit) secret() []byte { return v.route.secret(v.gate.o.CookieKey) }

// spend marks a ticket as used, and returns an error if it was used before. A link from the kubectl plugin works in any browser, so its use
// is recorded in the cluster for all replicas.
func (v *visit) spend(ctx context.Context, p *ticket.Pass) error {
	if p.Browser == "" {
		first, err := v.gate.o.Cluster.Spend(ctx, v.env.name, p.ID, p.Expires)
		if err != nil {
			v.gate.o.Log.Error("Cannot record the use of a link", "route", v.env.name, "error", err)
			return errors.New("the auth proxy cannot mark the link as used right now, so try again")
		}
		if !first {
			return errSpent
		}
		return nil
	}
	began := func(c *http.Cookie) bool { return ticket.Digest(c.Value) == p.Browser }
	if !slices.ContainsFunc(v.r.CookiesNamed(v.cookies().Name(browserCookie)), began) {
		return errOtherBrowser
	}
	if !v.gate.spent.add(p) {
		return errSpent
	}
	return nil
}

// spent stores the IDs of the tickets that were used at this replica, until they expire.
type spent struct {
	mu      sync.Mutex
	expires map[string]int64
}

// add records a ticket as used. It returns false if the ticket was already recorded.
func (s *spent) add(p *ticket.Pass) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, used := s.expires[p.ID]; used {
		return false
	}
	if s.expires == nil {
		s.expires = map[string]int64{}
	}
	now := time.Now().Unix()
	maps.DeleteFunc(s.expires, func(_ string, expires int64) bool { return expires < now })
	s.expires[p.ID] = p.Expires
	return true
}
