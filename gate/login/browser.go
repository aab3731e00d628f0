package login

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"time"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/signinproto"
)

const (
	// sessionCookie is the name of the session cookie. It is in lower case, so that it cannot collide with an attempt's cookie, which is
	// named after an upper-case OAuth state.
	sessionCookie = "login"
	// invitedCookieLife is the lifetime of an invited user's session cookie. It is the maximum that browsers allow, because an invited user
	// has no identity provider at which to sign in again.
	invitedCookieLife = 400 * 24 * time.Hour
	maxCookie         = 4000
)

// A Person is a user whose browser is signed in at the login service's own host.
type Person struct {
	// Name and Groups identify the user at the API server. Groups contains only the groups that Tenants list.
	Name   string
	Groups []string
	// Session is the ID of this sign-in. It is not secret.
	Session string

	session session.Session
}

// ErrSignedOut means that a request has no valid session.
const ErrSignedOut signinproto.RefusedError = "you are not signed in"

// Of returns the user who sent a request. It returns [ErrSignedOut] if there is no valid session, and another error if the session cannot
// be checked now.
func (l *Login) Of(r *http.Request) (Person, error) {
	s, err := l.sessionOf(r)
	return Person{Name: s.User, Groups: s.Groups, Session: s.ID, session: s}, err
}

// IsListed reports whether a Tenant lists a user or one of the user's groups.
func (l *Login) IsListed(p Person) bool {
	tenants, _ := l.platform.Tenants(p.Name, p.Groups)
	return len(tenants) > 0
}

func (l *Login) sessionOf(r *http.Request) (session.Session, error) {
	cookie, err := r.Cookie(l.cookies.Name(sessionCookie))
	if err != nil || l.o.APIServer == nil {
		return session.Session{}, ErrSignedOut
	}
	s, err := l.sealer.Open(r.Context(), inCookie, cookie.Value)
	if err == nil {
		err = l.checkCookie(r.Context(), s)
	}
	switch {
	case session.Refused(err):
		return session.Session{}, ErrSignedOut
	case err != nil:
		return session.Session{}, err
	}
	return s, nil
}

func (l *Login) checkCookie(ctx context.Context, s session.Session) error {
	if !s.Invited() && s.Left() <= 0 {
		return session.ErrEnded
	}
	return l.check(ctx, s)
}

// Source returns a source of API tokens for a user, which works as long as the session is valid.
func (l *Login) Source(p Person) signinproto.Source {
	return l.source(p.session, func(ctx context.Context) error { return l.checkCookie(ctx, p.session) })
}

func (l *Login) source(s session.Session, check func(context.Context) error) signinproto.Source {
	var (
		mu      sync.Mutex
		grant   signinproto.Grant
		renewAt time.Time
	)
	return func(ctx context.Context, refused string) (signinproto.Grant, error) {
		mu.Lock()
		defer mu.Unlock()
		if err := check(ctx); err != nil {
			return signinproto.Grant{}, err
		}
		if grant.Token != refused && time.Now().Before(renewAt) {
			return grant, nil
		}
		next, err := l.grant(ctx, &s)
		if err == nil {
			grant, renewAt = next, next.RenewAt()
		}
		return next, err
	}
}

// signIn signs a browser in at the login service's own host.
func (l *Login) signIn(w http.ResponseWriter, r *http.Request) {
	back := ownPath(r.URL.Query().Get(httpproto.ParamReturn))
	switch _, err := l.sessionOf(r); {
	case err == nil:
		errorpage.Redirect(w, back)
	case session.Refused(err):
		l.toProvider(w, r, attempt{purpose: forWebUI, back: back, verifier: oauth2.GenerateVerifier()})
	default:
		l.fail(w, r, back, err)
	}
}

// signInAt redirects a browser to the sign-in, from which it returns to a path of the login service.
func signInAt(w http.ResponseWriter, back string) {
	errorpage.Redirect(w, httpproto.LoginSignInPath+"?"+url.Values{httpproto.ParamReturn: {back}}.Encode())
}

// ownPath returns path if no browser could interpret it as another host, and otherwise "/".
func ownPath(path string) string {
	unsafe := func(r rune) bool { return r <= ' ' || r == '\\' }
	if !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") || strings.ContainsFunc(path, unsafe) || len(path) > httpproto.MaxReturn {
		return "/"
	}
	return path
}

// setSessionCookie sets the cookie of a session that is recorded in the Account, and redirects the browser to back.
func (l *Login) setSessionCookie(w http.ResponseWriter, r *http.Request, s session.Session, back string) {
	s.Refresh = ""
	_, s.Groups = l.platform.Tenants(s.User, s.Groups)
	sealed, err := l.sealer.Seal(r.Context(), inCookie, s)
	if len(sealed) > maxCookie {
		err = signinproto.RefusedError("your ID token or your groups do not fit into a cookie: use kubectl steading ui")
	}
	if err != nil {
		l.store.Abandon(r.Context(), s)
		l.fail(w, r, "", err)
		return
	}
	life := s.Left()
	if s.Invited() {
		life = invitedCookieLife
	}
	l.cookies.Set(w, sessionCookie, sealed, life)
	l.signIns.ok.Inc()
	l.log.Info("User signed in from a browser", "user", s.User)
	errorpage.Redirect(w, back)
}

// home serves the root path if no web UI is hosted.
func (l *Login) home(w http.ResponseWriter, r *http.Request) {
	s, err := l.sessionOf(r)
	if err != nil && !session.Refused(err) {
		l.fail(w, r, "/", err)
		return
	}
	if err != nil || r.URL.Path != "/" {
		nothingHere.Write(w, r)
		return
	}
	errorpage.Page{
		Status: http.StatusOK, Tone: errorpage.Done, Title: "You are signed in", User: s.User,
		Advice: "To also sign in from a terminal:", Command: "kubectl steading login " + l.o.URL,
		Link: errorpage.Link{Label: "Sign in another device", URL: httpproto.LoginDevicePath},
	}.Write(w, r)
}
