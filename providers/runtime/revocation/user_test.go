package revocation

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/ed25519"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/login/oauth"
	"github.com/steading-dev/steading/gate/signinproto"
	"github.com/steading-dev/steading/gate/ticket"
	"github.com/steading-dev/steading/providers/runtime/access"
)

const loginURL = "https://" + loginHost

// invite creates an Account, and returns the code of its invitation.
func (p *platform) invite(user string, ci bool, expires time.Time) (code string) {
	code = rand.Text()
	p.check(p.api.Create(p.Context(), &v1alpha1.Account{
		ObjectMeta: metav1.ObjectMeta{Name: names.Account(user)},
		Spec:       v1alpha1.AccountSpec{User: user, Invitation: &v1alpha1.Invitation{Digest: ticket.Digest(code), ExpiresAt: metav1.NewTime(expires), CI: ci}},
	}))
	return code
}

func (p *platform) editStatus(change func(*v1alpha1.AccountStatus)) {
	a, err := p.replicas[0].Current(p.Context(), ada)
	p.check(err)
	change(&a.Status)
	p.check(p.api.Status().Update(p.Context(), a))
}

// A browser sends requests to the login service and the gates. It stores cookies by host and name, and ignores their deletion, like someone
// who has copied them.
type browser struct {
	*platform
	cookies map[string]map[string]string
}

func (p *platform) newBrowser() *browser {
	return &browser{p, map[string]map[string]string{loginHost: {}, teamHost: {}, signedInHost: {}}}
}

func (b *browser) send(method, url string, body []byte, header http.Header) *httptest.ResponseRecorder {
	r, w := httptest.NewRequestWithContext(b.Context(), method, url, bytes.NewReader(body)), httptest.NewRecorder()
	for name, values := range header {
		r.Header[name] = values
	}
	for name, value := range b.cookies[r.Host] {
		r.AddCookie(&http.Cookie{Name: name, Value: value})
	}
	b.handlerOf(r.Host).ServeHTTP(w, r)
	for _, line := range w.Header().Values("Set-Cookie") {
		if c, err := http.ParseSetCookie(line); err == nil && c.Value != "" {
			b.cookies[r.Host][c.Name] = c.Value
		}
	}
	return w
}

func (b *browser) status(method, url string) int { return b.send(method, url, nil, nil).Code }

// navigate follows redirects.
func (b *browser) navigate(url string) {
	for url != "" {
		url = b.send(http.MethodGet, url, nil, http.Header{"Accept": {"text/html"}}).Header().Get("Location")
	}
}

// A terminal has a session of the login service.
type terminal struct {
	*platform
	user, sealed string
	grant        signinproto.Grant
}

func (p *platform) ask(path string, q signinproto.Request) (a signinproto.Answer) {
	body, err := json.Marshal(q)
	p.check(err)
	p.check(json.Unmarshal(p.newBrowser().send(http.MethodPost, loginURL+path, body, nil).Body.Bytes(), &a))
	return a
}

func (p *platform) begin(user string, q signinproto.Request) *terminal {
	p.Helper()
	a := p.ask(signinproto.BeginPath, q)
	if a.Problem != "" || a.Grant.Session == "" {
		p.Fatalf("the sign-in of %s is answered with %+v", user, a)
	}
	return &terminal{p, user, a.Session, a.Grant}
}

func (t *terminal) call(path string) signinproto.Answer {
	return t.ask(path, signinproto.Request{Session: t.sealed})
}

// request creates an AccessRequest as the plugin does.
func (t *terminal) request(spec v1alpha1.AccessRequestSpec) v1alpha1.AccessRequestStatus {
	spec.Environment = "dev"
	if len(t.tenant().Members) > 0 && t.user == ada {
		spec.Requester = &steading.Requester{User: t.user}
	}
	q := &v1alpha1.AccessRequest{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", GenerateName: "dev-"}, Spec: spec}
	t.answer(t.Context(), access.Tickets(t.api, clock.RealClock{}), q)
	return q.Status
}

// ticket returns a link to a service, or a token if the service is empty.
func (t *terminal) ticket(service, session string) string {
	t.Helper()
	key := t.newKey()
	status := t.request(v1alpha1.AccessRequestSpec{
		Type: v1alpha1.AccessTicket, Session: session, Recipient: key.Recipient().String(), Ticket: &v1alpha1.TicketRequest{User: t.user, Service: service, Seconds: 86400},
	})
	if status.Token == nil {
		t.Fatalf("the ticket is refused: %s", status.Refusal)
	}
	return t.decrypt(status.Token.Ciphertext, key)
}

// connect opens a connection. Its AccessRequest has no recipient, so the controller stops just before it would request a token from the
// cluster.
func (t *terminal) connect(session string) *connection {
	t.Helper()
	if refusal := t.request(v1alpha1.AccessRequestSpec{Type: v1alpha1.AccessToken, Session: session}).Refusal; !strings.Contains(refusal, "recipient") {
		t.Fatalf("the token is refused: %s", refusal)
	}
	c := &connection{session: session}
	t.connections = append(t.connections, c)
	return c
}

// serveTools replaces the MCP tools. Like them, it gets an API token for the coding agent's session.
func (p *platform) serveTools(w http.ResponseWriter, r *http.Request, agent oauth.Agent) {
	if grant, err := agent.Source(r.Context(), ""); err != nil || grant.Session != agent.Session {
		w.WriteHeader(http.StatusForbidden)
	}
}

func (t *terminal) agentToken() signinproto.AgentToken {
	limits := json.RawMessage(`{"tenant": "acme", "template": {"runtime": {}}}`)
	return t.ask(signinproto.AgentPath, signinproto.Request{Session: t.sealed, Agent: signinproto.AgentRequest{Limits: limits, Seconds: 86400}}).Agent
}

func (p *platform) admits(host, token string) bool {
	return p.newBrowser().send(http.MethodGet, "https://"+host, nil, http.Header{httpproto.HeaderToken: {token}}).Code == http.StatusServiceUnavailable
}

// The following functions produce the objects and credentials that v0.5.0 stored and issued.

func oldTicketKey() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: inSystem(names.TicketKey), Data: map[string][]byte{names.KeyField: bytes.Repeat([]byte{5}, ed25519.SeedSize)}}
}

// oldSessionKey returns the key that releases up to v0.10.0 derived from the ticket key of v0.5.0.
func oldSessionKey(t *testing.T) *corev1.Secret {
	t.Helper()
	key, err := hkdf.Key(sha256.New, oldTicketKey().Data[names.KeyField], nil, "steading login sessions", 32)
	if err != nil {
		t.Fatal(err)
	}
	return &corev1.Secret{ObjectMeta: inSystem(names.SessionKey), Data: map[string][]byte{names.KeyField: key}}
}

func (p *platform) oldSession(t *testing.T, id, code string) string {
	t.Helper()
	block, err := aes.NewCipher(oldSessionKey(t).Data[names.KeyField])
	p.check(err)
	gcm, err := cipher.NewGCMWithRandomNonce(block)
	p.check(err)
	plain := fmt.Appendf(nil, `{"sub":%q,"id":%q,"account":%q}`, ada, id, ticket.Digest(code))
	return base64.RawURLEncoding.EncodeToString(gcm.Seal(nil, nil, plain, []byte("terminal")))
}

func (p *platform) oldToken() string {
	pass := ticket.Pass{Visitor: ticket.Visitor{User: ada}, Kind: ticket.Token, Environment: "uid", Expires: time.Now().Add(24 * time.Hour).Unix()}
	token, err := pass.Sign(ed25519.NewKeyFromSeed(oldTicketKey().Data[names.KeyField]))
	p.check(err)
	return token
}
