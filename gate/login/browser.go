package login

import (
	"context"
	"net/http"
	"strings"
	"sync"
	"time"

	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/gate/page"
	"github.com/steading-dev/steading/gate/signin"
	"github.com/steading-dev/steading/gate/site"
)

const (
	// sessionCookie is in lower case, which no attempt's cookie is.
	sessionCookie = "login"
	// invitedCookieLife is the longest that browsers keep a cookie. An invited person has no provider to sign in at again.
	invitedCookieLife = 400 * 24 * time.Hour
	maxCookie         = 4000
)

// A Person has signed a browser in at the login's own host.
type Person struct {
	// Name and Groups are those at the API server. Only groups that Tenants name are among them.
	Name   string
	Groups []string
	// Session tells this sign-in from others. It is no secret.
	Session string

	session session
}

// Of returns who has sent a request.
func (l *Login) Of(r *http.Request) (Person, bool) {
	s, ok := l.sessionOf(r)
	return Person{Name: s.User, Groups: s.Groups, Session: s.ID, session: s}, ok
}

func (l *Login) sessionOf(r *http.Request) (session, bool) {
	cookie, err := r.Cookie(l.cookies.Name(sessionCookie))
	if err != nil || l.o.APIServer == nil {
		return session{}, false
	}
	s, err := l.sealer.open(r.Context(), inCookie, cookie.Value)
	if err != nil || l.checkCookie(s) != nil {
		return session{}, false
	}
	return s, true
}

func (l *Login) checkCookie(s session) error {
	if !s.invited() && s.left() <= 0 {
		return errEnded
	}
	return l.check(s)
}

// Source returns a person's tokens, for as long as the session lasts.
func (l *Login) Source(p Person) signin.Source {
	var (
		mu      sync.Mutex
		grant   signin.Grant
		renewAt time.Time
	)
	return func(ctx context.Context, refused string) (signin.Grant, error) {
		mu.Lock()
		defer mu.Unlock()
		if err := l.checkCookie(p.session); err != nil {
			return signin.Grant{}, err
		}
		if grant.Token != refused && time.Now().Before(renewAt) {
			return grant, nil
		}
		next, err := l.grant(ctx, &p.session)
		if err == nil {
			grant, renewAt = next, next.RenewAt()
		}
		return next, err
	}
}

// signIn signs a browser in at the login's own host.
func (l *Login) signIn(w http.ResponseWriter, r *http.Request) {
	back := ownPath(r.URL.Query().Get(site.ParamReturn))
	if _, ok := l.sessionOf(r); ok {
		page.Redirect(w, back)
		return
	}
	l.toProvider(w, r, attempt{purpose: forPage, back: back, verifier: oauth2.GenerateVerifier()})
}

// ownPath returns a path that no browser takes for another host.
func ownPath(path string) string {
	unsafe := func(r rune) bool { return r <= ' ' || r == '\\' }
	if !strings.HasPrefix(path, "/") || strings.HasPrefix(path, "//") || strings.ContainsFunc(path, unsafe) || len(path) > site.MaxReturn {
		return "/"
	}
	return path
}

// enter gives a browser its cookie.
func (l *Login) enter(w http.ResponseWriter, r *http.Request, s session, back string) {
	s.Refresh = ""
	_, s.Groups = l.platform.Tenants(s.User, s.Groups)
	sealed, err := l.sealer.seal(r.Context(), inCookie, s)
	if len(sealed) > maxCookie {
		err = signin.RefusedError("your ID token or your groups do not fit into a cookie: use kubectl steading ui")
	}
	if err != nil {
		l.fail(w, r, "", err)
		return
	}
	life := s.left()
	if s.invited() {
		life = invitedCookieLife
	}
	l.cookies.Set(w, sessionCookie, sealed, life)
	l.signIns.ok.Inc()
	l.log.Info("Signed a browser in", "user", s.User)
	page.Redirect(w, back)
}

func (l *Login) signOut(w http.ResponseWriter, r *http.Request) {
	p := page.Page{Status: http.StatusOK, Tone: page.Locked, Title: "You are signed out", Link: page.Link{Label: "Sign in", URL: site.LoginSignInPath}}
	if s, ok := l.sessionOf(r); ok {
		if err := l.end(r.Context(), s); err != nil {
			l.fail(w, r, "", err)
			return
		}
	}
	l.cookies.Set(w, sessionCookie, "", 0)
	p.Text = "The addresses of environments have sessions of their own, which go on until they end."
	p.Write(w, r)
}

// home stands in where no page is hosted.
func (l *Login) home(w http.ResponseWriter, r *http.Request) {
	s, ok := l.sessionOf(r)
	if !ok || r.URL.Path != "/" {
		nothingHere.Write(w, r)
		return
	}
	page.Page{
		Status: http.StatusOK, Tone: page.Done, Title: "You are signed in", User: s.User,
		Advice: "To sign in a terminal too:", Command: "kubectl steading login " + l.o.URL,
	}.Write(w, r)
}
