// Package login signs people in at the platform's OIDC provider, and sends them back to a gate with a ticket for one host. It keeps no
// state. It only says who somebody is: the gate decides who may pass.
package login

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"github.com/prometheus/client_golang/prometheus"
	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/gate/page"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/site"
	"github.com/steading-dev/steading/gate/ticket"
)

// CallbackPath follows the login's URL in the redirect URI that the OIDC provider has to know.
const CallbackPath = "/callback"

// A Platform knows the exposed hosts, and has the key for tickets.
type Platform interface {
	// Environment returns the environment that exposes a host.
	Environment(host string) (Environment, bool)
	// Key signs tickets.
	Key(ctx context.Context) (ed25519.PrivateKey, error)
}

// An Environment is what a ticket is issued for.
type Environment struct {
	UID    string
	Owners route.Subjects
	Team   route.Team
}

// Options of a login.
type Options struct {
	// URL at which browsers reach the login, without a path.
	URL      string
	Provider Provider
	Claims   Claims
	// Session is how long a browser stays signed in at a host.
	Session time.Duration
	// Metrics registers the metrics. Optional.
	Metrics prometheus.Registerer
}

// Check says what is wrong with the options.
func (o Options) Check() error {
	_, err := o.address()
	switch {
	case err != nil:
		return err
	case o.Provider.Issuer == "" || o.Provider.ClientID == "":
		return errors.New("the OIDC provider needs an issuer and a client ID")
	case o.Session < time.Minute || o.Session > 24*time.Hour:
		return fmt.Errorf("a session of %s is not possible: choose between 1m and 24h", o.Session)
	}
	return nil
}

func (o Options) address() (*url.URL, error) {
	u, err := url.Parse(o.URL)
	if err != nil || !secure(u) || u.Scheme+"://"+u.Host != o.URL {
		return nil, fmt.Errorf("the login cannot have the URL %q: write https://HOST or https://HOST:PORT, without a path", o.URL)
	}
	return u, nil
}

func secure(u *url.URL) bool {
	return u.Scheme == "https" && u.Host != "" || u.Scheme == "http" && site.Local(u.Hostname())
}

type login struct {
	o        Options
	address  *url.URL
	cookies  site.Cookies
	provider *discovery
	platform Platform
	signIns  signIns
	log      *slog.Logger
}

// New returns the login's handler. It first asks the OIDC provider when somebody signs in, so it starts during the provider's outage.
func New(o Options, p Platform, log *slog.Logger) (http.Handler, error) {
	address, err := o.address()
	if err != nil {
		return nil, err
	}
	l := &login{
		o: o, address: address, cookies: site.Cookies{Plain: address.Scheme == "http"}, platform: p, log: log,
		provider: &discovery{Provider: o.Provider, redirect: o.URL + CallbackPath}, signIns: newSignIns(o.Metrics),
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET "+site.StartPath, l.start)
	mux.HandleFunc("GET "+CallbackPath, l.callback)
	mux.HandleFunc("/", nothingHere.Write)
	return mux, nil
}

// start sends the browser to the OIDC provider.
func (l *login) start(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	a := attempt{back: query.Get(site.ParamReturn), browser: query.Get(site.ParamBrowser), verifier: oauth2.GenerateVerifier()}
	if _, _, ok := l.wayBack(a); !ok {
		foreignWayBack.Write(w, r)
		return
	}
	client, err := l.provider.client(r.Context())
	if err != nil {
		l.fail(w, r, a, err)
		return
	}
	state := rand.Text()
	l.cookies.Set(w, state, a.String(), attemptLife)
	options := []oauth2.AuthCodeOption{oauth2.S256ChallengeOption(a.verifier), oidc.Nonce(a.nonce())}
	if query.Has(site.ParamAgain) {
		options = append(options, oauth2.SetAuthURLParam("prompt", "login"))
	}
	page.Redirect(w, client.config.AuthCodeURL(state, options...))
}

// callback sends the browser back to the host that asked, with a ticket.
func (l *login) callback(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	cookie, err := r.Cookie(l.cookies.Name(query.Get("state")))
	if err != nil {
		noAttempt.Write(w, r)
		return
	}
	l.cookies.Set(w, query.Get("state"), "", 0)
	a := parseAttempt(cookie.Value)
	back, env, ok := l.wayBack(a)
	if !ok {
		foreignWayBack.Write(w, r)
		return
	}
	who, err := l.identify(r.Context(), a, query)
	if err != nil {
		l.fail(w, r, a, err)
		return
	}
	who.Groups = append(env.Owners.Among(who.Groups), env.Team.Among(who.User, who.Groups)...)
	signed, err := l.issue(r.Context(), ticket.Pass{
		Visitor: who, Environment: env.UID, Host: back.Hostname(), Browser: a.browser, Path: back.RequestURI(),
	})
	if err != nil {
		l.fail(w, r, a, err)
		return
	}
	l.signIns.ok.Inc()
	l.log.Info("Issued a ticket", "user", who.User, "host", back.Hostname())
	page.Redirect(w, site.Link(back, signed))
}

// wayBack accepts only a host that an environment exposes. It accepts no port but the login's own, since somebody else may listen there.
func (l *login) wayBack(a attempt) (*url.URL, Environment, bool) {
	u, err := url.Parse(a.back)
	if err != nil || !a.wellFormed() || !secure(u) || u.User != nil || u.Port() != "" && u.Port() != l.address.Port() && !site.Local(u.Hostname()) {
		return nil, Environment{}, false
	}
	env, ok := l.platform.Environment(u.Hostname())
	return u, env, ok
}

func (l *login) identify(ctx context.Context, a attempt, answer url.Values) (ticket.Visitor, error) {
	if code := answer.Get("error"); code != "" {
		return ticket.Visitor{}, refusedError(fmt.Sprintf("the identity provider answered %.60s: %.300s", code, answer.Get("error_description")))
	}
	client, err := l.provider.client(ctx)
	if err != nil {
		return ticket.Visitor{}, err
	}
	claims, err := client.exchange(ctx, answer.Get("code"), a, l.o.Claims.Groups)
	if err != nil {
		return ticket.Visitor{}, err
	}
	if name := l.o.Claims.Groups; name != "" && claims[name] == nil {
		l.log.Warn("Neither the ID token nor UserInfo has the claim with the groups, so this user is in none", "claim", name, "subject", claims["sub"])
	}
	return l.o.Claims.visitor(l.o.Provider.Issuer, claims)
}

func (l *login) issue(ctx context.Context, p ticket.Pass) (string, error) {
	key, err := l.platform.Key(ctx)
	if err != nil {
		return "", err
	}
	now := time.Now()
	p.Kind, p.ID, p.Expires, p.SessionEnds = ticket.Ticket, rand.Text(), now.Add(ticket.Life).Unix(), now.Add(l.o.Session).Unix()
	return p.Sign(key)
}
