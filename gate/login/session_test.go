package login

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"golang.org/x/oauth2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/session"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
	"github.com/steading-dev/steading/test/harness/oidc"
)

// A team is one tenant, with a fake provider-runtime that responds immediately.
type team struct {
	mu       sync.Mutex
	people   route.Subjects
	accounts map[string]*v1alpha1.Account
	// outage simulates an outage of provider-runtime, and apiOutage one of the API server.
	outage, apiOutage error
}

func (m *team) Tenants(user string, groups []string) (tenants, named []string) {
	if !m.people.Include(user, groups) {
		return nil, nil
	}
	return []string{"acme"}, m.people.Among(groups)
}

func (m *team) Account(user string) *v1alpha1.Account {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.accounts[user].DeepCopy()
}

func (m *team) Invited(digest string) *v1alpha1.Account {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, a := range m.accounts {
		if a.Spec.Invitation != nil && a.Spec.Invitation.Digest == digest {
			return a.DeepCopy()
		}
	}
	return nil
}

func (m *team) SignIn(_ context.Context, who v1alpha1.SignInSpec) (signinproto.Grant, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.accounts[who.User] == nil {
		m.accounts[who.User] = &v1alpha1.Account{
			ObjectMeta: metav1.ObjectMeta{UID: types.UID(rand.Text())}, Spec: v1alpha1.AccountSpec{User: who.User, Provider: who.Provider},
		}
	}
	return signinproto.Grant{User: who.User, Groups: who.Groups, Token: rand.Text(), Impersonates: true, Seconds: 600}, m.outage
}

func (m *team) Current(_ context.Context, user string) (*v1alpha1.Account, error) {
	return m.Account(user), m.apiOutage
}

func (m *team) Record(_ context.Context, a *v1alpha1.Account, change func(*v1alpha1.Account) error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.apiOutage != nil {
		return m.apiOutage
	}
	return change(m.accounts[a.Spec.User])
}

func (m *team) invite(user string, life time.Duration, ci bool) (code string) {
	code = rand.Text()
	m.accounts[user] = &v1alpha1.Account{Spec: v1alpha1.AccountSpec{
		User: user, Invitation: &v1alpha1.Invitation{Digest: ticket.Digest(code), ExpiresAt: metav1.NewTime(time.Now().Add(life)), CI: ci},
	}}
	return code
}

const ada, jane = "login:ada", "login:jane@example.com"

// A world is a test fixture with a login service that queries its provider at each renewal. Jane has an account at that provider, and Ada
// can be invited.
type world struct {
	*user
	team  *team
	users oidc.Users
}

func newWorld(t *testing.T, change func(*Options)) *world {
	t.Helper()
	w := &world{users: oidc.Users{"jane": {"team", "private"}}, team: &team{
		people: route.Subjects{Users: []string{ada}, Groups: []string{"login:team", "login:leads"}}, accounts: map[string]*v1alpha1.Account{},
	}}
	s := httptest.NewUnstartedServer(nil)
	o := Options{
		URL: "http://" + strings.Replace(s.Listener.Addr().String(), "127.0.0.1", "login.localhost", 1), Session: 5 * time.Minute,
		Claims: Claims{Username: "email", Groups: "groups"}, APIServer: &APIServer{URL: "https://api.localhost"},
	}
	o.Provider = Provider{ClientID: oidc.ClientID, ClientSecret: oidc.ClientSecret, Scopes: []string{"email"}}
	change(&o)
	if o.Provider.ClientID != "" {
		o.Provider.Issuer = oidc.Start(t, o.URL+CallbackPath, w.users)
	}
	l, err := New(o, oneHost{w.team}, slog.New(slog.NewTextHandler(t.Output(), nil)))
	if err := errors.Join(err, o.Check()); err != nil {
		t.Fatal(err)
	}
	s.Config.Handler = l.Handler(nil)
	s.Start()
	t.Cleanup(s.Close)
	w.user = newUser(t, o.URL)
	return w
}

func asIs(*Options) {}

func withoutProvider(o *Options) { o.Provider = Provider{} }

// ask sends a request, and expects a problem that contains the phrase, or no problem if the phrase is empty.
func (u *user) ask(path string, q signinproto.Request, phrase string) (a signinproto.Answer) {
	u.Helper()
	body, _ := json.Marshal(q)                                                            //nolint:errchkjson // q has only strings.
	got := u.read(u.client.Post(u.login+path, "application/json", bytes.NewReader(body))) //nolint:bodyclose // u.read closes the body.
	if err := json.Unmarshal([]byte(got.body), &a); err != nil || (phrase == "") != (a.Problem == "") || !strings.Contains(a.Problem, phrase) {
		u.Fatalf("%s answers %d %s, want the problem %q", path, got.status, got.body, phrase)
	}
	return a
}

func (u *user) post(address string, headers ...string) answer {
	r, _ := http.NewRequestWithContext(u.Context(), http.MethodPost, address, nil)
	for pair := range slices.Chunk(headers, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	return u.read(u.client.Do(r)) //nolint:bodyclose // u.read closes the body.
}

func (u *user) want(a answer, phrase string) {
	u.Helper()
	if !strings.Contains(a.body, phrase) {
		u.Errorf("want %q, have %+v", phrase, a)
	}
}

// code signs a terminal in through the browser, as Jane if the provider prompts for a user.
func (u *user) code() signinproto.Request {
	u.Helper()
	verifier := oauth2.GenerateVerifier()
	a := u.get(signinproto.TerminalLink(u.login, oauth2.S256ChallengeFromVerifier(verifier), 1234))
	if a.at.Query().Has("authRequestID") {
		a = u.submit(a)
	}
	u.want(a, "Sign in your terminal")
	words := strings.Fields(a.body)
	return signinproto.Request{Code: words[len(words)-1], Verifier: verifier}
}

func TestCLISessionIsRenewedWhileTheProviderAcceptsIt(t *testing.T) {
	w := newWorld(t, asIs)
	code := w.code()
	a := w.ask(signinproto.BeginPath, code, "")
	if a.Grant.User != jane || !slices.Equal(a.Grant.Groups, []string{"login:team"}) || !a.Grant.Impersonates || a.Invited {
		t.Fatalf("the answer is %+v", a)
	}
	w.ask(signinproto.BeginPath, code, "run the command again")
	w.ask(signinproto.BeginPath, signinproto.Request{Code: w.code().Code, Verifier: oauth2.GenerateVerifier()}, "run the command again")
	renew := func(phrase string) {
		t.Helper()
		a = w.ask(signinproto.TokenPath, signinproto.Request{Session: a.Session}, phrase)
	}
	w.users["jane"] = []string{"leads"}
	renew("")
	if !slices.Equal(a.Grant.Groups, []string{"login:leads"}) {
		t.Errorf("the groups are %v after a change", a.Grant.Groups)
	}
	// The OIDC provider accepts each refresh token only once, so even a failed renewal must return the next refresh token.
	w.team.outage = errors.New("the cause")
	renew("login service is unavailable")
	w.team.outage = nil
	w.users["jane"] = nil
	renew("you do not belong to any Tenant")
	w.users["jane"] = []string{"team"}
	renew("")
	delete(w.users, "jane")
	renew("your session has ended: run kubectl steading login http://login.localhost")
}

func TestLogoutRevokesEveryCopyOfOneSession(t *testing.T) {
	for name, change := range map[string]func(*Options){"accounts": asIs, "trusted": func(o *Options) { o.APIServer.TrustsProvider = true }} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t, change)
			first := signinproto.Request{Session: w.ask(signinproto.BeginPath, w.code(), "").Session}
			second := signinproto.Request{Session: w.ask(signinproto.BeginPath, w.code(), "").Session}
			w.ask(signinproto.EndPath, first, "")
			w.ask(signinproto.TokenPath, first, "has ended")
			w.ask(signinproto.TokenPath, second, "")
		})
	}
}

func TestAnAPIServerThatTrustsTheProviderGetsItsToken(t *testing.T) {
	w := newWorld(t, func(o *Options) { o.APIServer.TrustsProvider = true })
	begun := w.ask(signinproto.BeginPath, w.code(), "")
	for _, g := range []signinproto.Grant{begun.Grant, w.ask(signinproto.TokenPath, signinproto.Request{Session: begun.Session}, "").Grant} {
		if g.User != "jane@example.com" || g.Impersonates || strings.Count(g.Token, ".") != 2 || g.Seconds < 60 || len(w.team.accounts) > 0 {
			t.Errorf("the grant is %+v, and the accounts are %v", g, w.team.accounts)
		}
	}
}

func TestUserNameStaysBoundToItsFirstIdentity(t *testing.T) {
	w := newWorld(t, asIs)
	if a := w.submit(w.begin("https://"+host, browser)); a.to == "" || w.team.accounts[jane].Spec.Provider.Subject != "jane" {
		t.Fatalf("the first sign-in ends with %+v", a)
	}
	w.team.accounts[jane].Spec.Provider.Subject = "who had that address before"
	w.want(w.submit(w.begin("https://"+host, browser)), "belongs to an invitation, or to another account")
	w.team.invite(jane, time.Hour, false)
	w.want(w.submit(w.get(w.login+httpproto.LoginSignInPath)), "belongs to an invitation, or to another account")
}

func TestUserWithoutATenantGetsATicketButNoAccount(t *testing.T) {
	w := newWorld(t, asIs)
	w.users["jane"] = []string{"private"}
	w.ask(signinproto.BeginPath, w.code(), "add the user "+jane)
	w.want(w.submit(w.get(w.login+httpproto.LoginSignInPath)), "you do not belong to any Tenant")
	_, signed, _ := strings.Cut(w.submit(w.begin("https://"+host, browser)).to, "?ticket=")
	if signed == "" || len(w.team.accounts) > 0 {
		t.Errorf("the ticket is %q, and the accounts are %v", signed, w.team.accounts)
	}
	w.ask(signinproto.TokenPath, signinproto.Request{Session: signed}, "has ended")
}

func TestRefusalNamesAnEntryThatDiffersOnlyInCase(t *testing.T) {
	for listed, people := range map[string]route.Subjects{
		"login:Jane@Example.com": {Users: []string{ada, "login:Jane@Example.com"}},
		"login:Team":             {Groups: []string{"login:leads", "login:Team"}},
	} {
		w := newWorld(t, asIs)
		w.team.people = people
		w.ask(signinproto.BeginPath, w.code(), "you are signed in as "+jane+", and a Tenant lists "+listed+", which differs in case")
		w.want(w.submit(w.get(w.login+httpproto.LoginSignInPath)), "Names are case-sensitive")
		if len(w.team.accounts) > 0 {
			t.Errorf("%s: the refused user has the accounts %v", listed, w.team.accounts)
		}
	}
}

func TestAnInvitationWorksOnce(t *testing.T) {
	w := newWorld(t, withoutProvider)
	w.ask(signinproto.BeginPath, signinproto.Request{Invitation: "guess"}, "incomplete or was revoked")
	w.ask(signinproto.BeginPath, signinproto.Request{Invitation: w.team.invite(ada, -time.Second, false)}, "has expired")
	w.ask(signinproto.BeginPath, signinproto.Request{Invitation: w.team.invite("login:oscar", time.Hour, false)}, "you do not belong to any Tenant")

	q := signinproto.Request{Invitation: w.team.invite(ada, time.Hour, false)}
	w.want(w.get(signinproto.InvitationLink(w.login, q.Invitation)), "You are invited as "+ada)
	w.team.outage = errors.New("the cause")
	w.ask(signinproto.BeginPath, q, "login service is unavailable")
	w.team.outage = session.ErrNoToken
	w.ask(signinproto.BeginPath, q, "provider-runtime did not issue a token")
	w.team.outage = nil
	session := signinproto.Request{Session: w.ask(signinproto.BeginPath, q, "").Session}
	w.ask(signinproto.BeginPath, q, "used before")
	w.want(w.post(signinproto.InvitationLink(w.login, q.Invitation)), "used before")

	w.team.accounts[ada].Spec.Invitation.ExpiresAt = metav1.Now()
	w.ask(signinproto.TokenPath, session, "")
	w.team.invite(ada, time.Hour, false)
	w.ask(signinproto.TokenPath, session, "was revoked")
}

func TestAnInvitationForCIWorksUntilItExpires(t *testing.T) {
	w := newWorld(t, withoutProvider)
	q := signinproto.Request{Invitation: w.team.invite(ada, time.Hour, true)}
	w.ask(signinproto.BeginPath, q, "")
	session := signinproto.Request{Session: w.ask(signinproto.BeginPath, q, "").Session}
	w.want(w.post(signinproto.InvitationLink(w.login, q.Invitation)), "is for CI")
	w.ask(signinproto.LinkPath, session, "is for CI")
	w.team.accounts[ada].Spec.Invitation.ExpiresAt = metav1.Now()
	w.ask(signinproto.BeginPath, q, "has expired")
	w.ask(signinproto.TokenPath, session, "has expired")
}

func TestCIIsWarnedInTheLastThirtyDaysOfItsInvitation(t *testing.T) {
	const day = 24 * time.Hour
	for _, tc := range []struct {
		left       time.Duration
		ci, warned bool
	}{{29 * day, true, true}, {31 * day, true, false}, {day, false, false}} {
		w := newWorld(t, withoutProvider)
		got := w.ask(signinproto.BeginPath, signinproto.Request{Invitation: w.team.invite(ada, tc.left, tc.ci)}, "").Warning
		if strings.HasSuffix(got, "kubectl steading invite "+ada+" --ci --replace --tenant acme") != tc.warned || !tc.warned && got != "" {
			t.Errorf("%+v: got %q", tc, got)
		}
	}
}

func TestInvitedBrowserOpensURLsAndSignsInTheCLI(t *testing.T) {
	w := newWorld(t, withoutProvider)
	link := signinproto.InvitationLink(w.login, w.team.invite(ada, time.Hour, false))
	if a := w.post(link, "Sec-Fetch-Site", "same-site"); a.status != http.StatusForbidden {
		t.Errorf("an environment's page gets %+v", a)
	}
	w.want(w.post(link), "You are signed in")
	w.want(w.get(link), "You are signed in")
	_, signed, _ := strings.Cut(w.begin("https://"+host, browser).to, "?ticket=")
	if p, err := ticket.Verify(signed, ed25519.PublicKey(key[ed25519.SeedSize:])); err != nil || p.User != ada {
		t.Errorf("the ticket is %+v: %v", p, err)
	}

	again := url.Values{httpproto.ParamReturn: {"https://" + host}, httpproto.ParamBrowser: {browser}, httpproto.ParamAgain: {"true"}}
	w.want(w.get(w.login+httpproto.StartPath+"?"+again.Encode()), "To use another account, open its invitation")
	w.want(w.get(signinproto.InvitationLink(w.login, "unknown")), "You are still signed in as "+ada)

	code := w.code()
	w.ask(signinproto.BeginPath, signinproto.Request{Code: code.Code, Verifier: oauth2.GenerateVerifier()}, "for another terminal")
	terminal := signinproto.Request{Session: w.ask(signinproto.BeginPath, code, "").Session}
	second, handed := newUser(t, w.login), w.ask(signinproto.LinkPath, terminal, "").Link
	second.want(second.get(handed), "Sign in as "+ada)
	second.want(second.post(handed), "You are signed in")
	third := newUser(t, w.login)
	third.want(third.post(handed), "used before")

	at, _ := url.Parse(w.login)
	cookies := w.client.Jar.Cookies(at)
	w.ask(signinproto.TokenPath, signinproto.Request{Session: cookies[0].Value}, "has ended")
	w.want(w.post(w.login+httpproto.LoginSignOutPath), "To sign in again, you need another device")
	w.want(w.get(w.login), "You are signed in")
	w.want(w.post(w.login+httpproto.LoginConfirmSignOutPath), "You are signed out")
	third.client.Jar.SetCookies(at, cookies)
	third.want(third.begin("https://"+host, browser), "not signed in")
	second.want(second.get(w.login), "You are signed in")
	delete(w.team.accounts, ada)
	second.want(second.begin("https://"+host, browser), "not signed in")
}

func FuzzTheReturnPathStaysOnTheWebUIsHost(f *testing.F) {
	for _, seed := range []string{"", "/a?b=c", "//example.org", "/\\example.org", "/\t/example.org", "https://example.org"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		// Normalize the path as browsers do: they drop tabs and line breaks, and read a backslash as a slash.
		read := strings.NewReplacer("\t", "", "\n", "", "\r", "", "\\", "/").Replace(ownPath(text))
		if !strings.HasPrefix(read, "/") || strings.HasPrefix(read, "//") {
			t.Errorf("%q leads to %q", text, read)
		}
	})
}
