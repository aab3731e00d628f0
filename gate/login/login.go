// Package login implements the login service, which signs users in through the platform's OIDC provider or an invitation. It redirects a
// browser back to a gate with a ticket for one host, and issues API server tokens to terminals and to the web UI. Clients store their own
// sessions, in encrypted form.
//
// The login service also hosts the OAuth authorization server of MCP clients, which is in package oauth.
//
// The login service only authenticates. The gate decides who may open a URL, and provider-runtime decides who gets a token.
package login

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"time"

	"github.com/coreos/go-oidc/v3/oidc"
	"golang.org/x/oauth2"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/gate/errorpage"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/oauth"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
)

// CallbackPath is the path of the redirect URI below the login service's URL. That URI must be registered at the OIDC provider.
const CallbackPath = "/callback"

// A Platform provides the exposed hosts, the users and the keys.
type Platform interface {
	// Accounts are used only with [Options.APIServer].
	session.Accounts
	// ListedInOtherCase returns a name in a Tenant that differs only in case from the user's name or from one of the groups, or "".
	ListedInOtherCase(user string, groups []string) string
	// Environment returns the environment that exposes a host.
	Environment(host string) (Environment, bool)
	// Key returns the key that signs tickets.
	Key(ctx context.Context) (ed25519.PrivateKey, error)
	// SessionKey returns the key that encrypts sessions. It returns [session.ErrNoKey] if the key does not exist.
	SessionKey(ctx context.Context) ([]byte, error)
}

// An Environment is the environment that a ticket is issued for.
type Environment struct {
	UID    string
	Owners route.Subjects
	Team   route.Team
}

// A Login is the HTTP service that signs users in.
type Login struct {
	o        Options
	address  *url.URL
	cookies  httpproto.Cookies
	provider *discovery
	platform Platform
	sealer   *session.Sealer
	store    session.Store
	signIns  signIns
	log      *slog.Logger
	// agents is nil unless MCP is enabled.
	agents *oauth.Server
}

// New returns a login service. It does not contact the OIDC provider until a user signs in, so it can start during an outage of the
// provider.
func New(o Options, p Platform, log *slog.Logger) (*Login, error) {
	address, err := o.address()
	if err != nil {
		return nil, err
	}
	if o.issuesAccounts() {
		o.Claims.UsernamePrefix, o.Claims.GroupsPrefix = names.AccountPrefix, names.AccountPrefix
	}
	l := &Login{
		o: o, address: address, cookies: httpproto.Cookies{Plain: address.Scheme == "http"}, platform: p, log: log,
		sealer: &session.Sealer{Key: p.SessionKey}, store: session.Store{Accounts: p, Log: log}, provider: newDiscovery(o), signIns: newSignIns(o.Metrics),
	}
	if o.MCP != nil {
		l.agents = &oauth.Server{Options: *o.MCP, URL: o.URL, Login: agentLogin{l}, Store: l.store, Sealer: l.sealer, Log: log}
	}
	return l, nil
}

// Handler serves the login service's paths. hosted, the web UI, serves all other paths, and may be nil.
func (l *Login) Handler(hosted http.Handler) http.Handler {
	mux := http.NewServeMux()
	// Add cross-origin protection and forbid framing. Environments are same-site with the login service, and their pages must not submit
	// its forms or show its buttons in a frame.
	handle := func(pattern string, h http.HandlerFunc) {
		mux.Handle(pattern, http.NewCrossOriginProtection().Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("X-Frame-Options", "DENY")
			w.Header().Set("Content-Security-Policy", "frame-ancestors 'none'")
			h(w, r)
		})))
	}
	mux.HandleFunc("GET "+httpproto.StartPath, l.start)
	handle("GET "+CallbackPath, l.callback)
	if hosted == nil {
		hosted = http.HandlerFunc(l.home)
	}
	mux.Handle("/", hosted)
	if l.o.APIServer == nil {
		return mux
	}
	handle("GET "+httpproto.LoginSignInPath, l.signIn)
	handle("POST "+httpproto.LoginSignOutPath, l.signOut)
	handle("GET "+httpproto.LoginConfirmSignOutPath, l.confirmSignOut)
	handle("POST "+httpproto.LoginConfirmSignOutPath, l.signOut)
	handle("GET "+httpproto.LoginDevicePath, l.device)
	handle("POST "+httpproto.LoginDevicePath, l.device)
	handle("GET "+httpproto.LoginSessionsPath, l.sessions)
	handle("POST "+httpproto.LoginSessionsPath, l.sessions)
	handle("GET "+signinproto.InvitationPath, l.showInvitation)
	handle("POST "+signinproto.InvitationPath, l.acceptInvitation)
	handle("GET "+signinproto.TerminalPath, l.terminal)
	handle("GET "+signinproto.PlatformPath, l.describe)
	handle("POST "+signinproto.BeginPath, l.serve(l.begin))
	handle("POST "+signinproto.TokenPath, l.serve(l.token))
	handle("POST "+signinproto.LinkPath, l.serve(l.browserLink))
	handle("POST "+signinproto.EndPath, l.serve(l.endTerminal))
	l.handleMCP(mux, handle)
	return mux
}

// start begins a browser's sign-in for an environment's URL.
func (l *Login) start(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	a := attempt{purpose: forEnvironment, back: query.Get(httpproto.ParamReturn), client: query.Get(httpproto.ParamBrowser), verifier: oauth2.GenerateVerifier()}
	if _, _, ok := l.returnURL(a); !ok {
		invalidReturnURL.Write(w, r)
		return
	}
	another := query.Has(httpproto.ParamAgain)
	switch s, err := l.sessionOf(r); {
	case err != nil && !session.Refused(err):
		l.fail(w, r, a.retry(), err)
	case err == nil && another && l.o.Provider.Issuer == "":
		noOtherAccount(s.User).Write(w, r)
	case err == nil && s.Invited() && !another:
		l.redirectWithTicket(w, r, a, s.Visitor, s.ID)
	default:
		l.toProvider(w, r, a)
	}
}

// toProvider sends the browser to the OIDC provider.
func (l *Login) toProvider(w http.ResponseWriter, r *http.Request, a attempt) {
	l.rememberDestination(w, a)
	if l.o.Provider.Issuer == "" {
		notInvited.Write(w, r)
		return
	}
	client, err := l.provider.client(r.Context())
	if err != nil {
		l.fail(w, r, a.retry(), err)
		return
	}
	state := rand.Text()
	l.cookies.Set(w, state, a.String(), attemptLife)
	options := []oauth2.AuthCodeOption{
		oauth2.SetAuthURLParam("code_challenge_method", "S256"), oauth2.SetAuthURLParam("code_challenge", a.challenge()), oidc.Nonce(a.nonce()),
	}
	if !a.forBrowser() {
		options = append(options, client.offline()...)
	}
	if r.URL.Query().Has(httpproto.ParamAgain) {
		options = append(options, client.anotherAccount(!a.forBrowser()))
	}
	errorpage.Redirect(w, client.config.AuthCodeURL(state, options...))
}

// callback completes an attempt when the browser returns from the OIDC provider.
func (l *Login) callback(w http.ResponseWriter, r *http.Request) {
	query := r.URL.Query()
	cookie, err := r.Cookie(l.cookies.Name(query.Get("state")))
	if err != nil || query.Get("state") == sessionCookie || query.Get("state") == destinationCookie {
		noAttempt.Write(w, r)
		return
	}
	l.cookies.Set(w, query.Get("state"), "", 0)
	a := parseAttempt(cookie.Value)
	switch _, _, exposed := l.returnURL(a); {
	case !a.wellFormed(), a.purpose == forEnvironment && !exposed, a.purpose != forEnvironment && l.o.APIServer == nil,
		a.purpose == forAgent && l.agents == nil:
		invalidReturnURL.Write(w, r)
	case query.Get("error") != "":
		l.fail(w, r, a.retry(), signinproto.RefusedError(fmt.Sprintf("the identity provider returned %.60s: %.300s", query.Get("error"), query.Get("error_description"))))
	case a.purpose == forTerminal:
		codePage(a, providerCode+query.Get("code"), "").Write(w, r)
	case a.purpose == forAgent:
		l.agents.FinishApproval(w, r, a.back, func() (session.Session, error) { return l.identify(r.Context(), a, query.Get("code")) }) //nolint:contextcheck // It uses the context of the request.
	default:
		l.finish(w, r, a, query.Get("code"))
	}
}

func (l *Login) finish(w http.ResponseWriter, r *http.Request, a attempt, code string) {
	s, err := l.identify(r.Context(), a, code)
	if err == nil {
		err = l.bind(r.Context(), &s)
	}
	if err == nil && a.purpose == forWebUI && s.Account == "" && l.o.issuesAccounts() {
		err = l.noTenant(s)
	}
	var origin string
	switch {
	case err != nil:
	case a.purpose == forWebUI:
		err = l.addToAccount(r.Context(), &s, v1alpha1.SessionBrowser)
	default:
		origin, err = l.originOf(r, s)
	}
	if err != nil {
		l.fail(w, r, a.retry(), err)
		return
	}
	l.takeDestination(w, r)
	if a.purpose == forWebUI {
		l.setSessionCookie(w, r, s, a.back)
		return
	}
	l.redirectWithTicket(w, r, a, s.Visitor, origin)
}

// originOf returns the ID of the session or Account that a new ticket depends on (its origin), for a user who has just signed in at the
// identity provider. That is the browser's session if it has one, and otherwise the Account. The result is empty for a user without an
// Account.
func (l *Login) originOf(r *http.Request, s session.Session) (string, error) {
	if s.Account == "" {
		return "", nil
	}
	if own, err := l.sessionOf(r); err == nil && own.Account == s.Account {
		return own.ID, nil
	}
	a, err := l.platform.Current(r.Context(), s.User) // Bypass the cache, which may not have a new Account's epoch yet.
	if err != nil {
		return "", session.Unavailable(err)
	}
	if err := s.CheckBinding(a); err != nil {
		return "", err
	}
	return credentialcheck.AccountID(a), nil
}

// redirectWithTicket redirects the browser back to the host that requested the sign-in, with a ticket.
func (l *Login) redirectWithTicket(w http.ResponseWriter, r *http.Request, a attempt, who ticket.Visitor, origin string) {
	back, env, ok := l.returnURL(a)
	if !ok {
		invalidReturnURL.Write(w, r)
		return
	}
	who.Groups = append(env.Owners.Among(who.Groups), env.Team.Among(who.User, who.Groups)...)
	signed, err := l.issue(r.Context(), ticket.Pass{
		Visitor: who, Origin: ticket.Origin{OriginID: origin, IssuedAt: time.Now().Unix()},
		Environment: env.UID, Host: back.Hostname(), Browser: a.client, Path: back.RequestURI(),
	})
	if err != nil {
		l.fail(w, r, a.back, err)
		return
	}
	l.signIns.ok.Inc()
	l.log.Info("Issued a ticket", "user", who.User, "host", back.Hostname())
	errorpage.Redirect(w, httpproto.Link(back, signed))
}

// returnURL validates an attempt's return URL, and returns it with its environment. It accepts only a host that an environment exposes. It
// rejects any port other than the login service's own, because another party may listen on that port.
func (l *Login) returnURL(a attempt) (*url.URL, Environment, bool) {
	u, err := url.Parse(a.back)
	if err != nil || !a.wellFormed() || !secure(u) || u.User != nil || u.Port() != "" && u.Port() != l.address.Port() && !httpproto.Local(u.Hostname()) {
		return nil, Environment{}, false
	}
	env, ok := l.platform.Environment(u.Hostname())
	return u, env, ok
}

// identify exchanges the provider's authorization code for a session.
func (l *Login) identify(ctx context.Context, a attempt, code string) (session.Session, error) {
	client, err := l.provider.client(ctx)
	if err != nil {
		return session.Session{}, err
	}
	v, err := client.exchange(ctx, code, a)
	if err != nil {
		return session.Session{}, err
	}
	if name := l.o.Claims.Groups; name != "" && v.claims[name] == nil {
		l.log.Warn("Neither the ID token nor UserInfo has the groups claim, so this user has no groups", "claim", name, "subject", v.claims["sub"])
	}
	return l.providerSession(v)
}

func (l *Login) issue(ctx context.Context, p ticket.Pass) (string, error) {
	key, err := l.platform.Key(ctx)
	if err != nil {
		return "", session.Unavailable(err)
	}
	now := time.Now()
	p.Kind, p.ID, p.Expires, p.SessionEnds = ticket.Ticket, rand.Text(), now.Add(ticket.Life).Unix(), now.Add(l.o.Session).Unix()
	return p.Sign(key)
}
