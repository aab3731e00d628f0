package proxy

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
)

const (
	web   = "web.acme-dev.example.com"
	api   = "api.acme-dev.example.com"
	other = "web.globex-dev.example.com"
)

var (
	key       = ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize))
	publicKey = ed25519.PublicKey(key[ed25519.SeedSize:])
	browser   = []string{"Sec-Fetch-Mode", "navigate", "Sec-Fetch-Dest", "document"}
)

// A world is a test fixture with a gate in front of an app. The environment acme-dev has the hosts web and api, and the owner jane.
type world struct {
	*testing.T
	gate     *Gate
	address  string
	backend  string
	requests atomic.Int32

	mu      sync.Mutex
	written map[string]int
	spent   map[string]bool
	broken  int
}

// newWorld starts a gate and an app. Unless another app is given, the app responds with the request's headers.
func newWorld(t *testing.T, app http.HandlerFunc, hold time.Duration) *world {
	t.Helper()
	t.Parallel()
	w := &world{T: t, written: map[string]int{}, spent: map[string]bool{}}
	if app == nil {
		app = func(out http.ResponseWriter, r *http.Request) {
			_, _ = fmt.Fprintln(out, "app", r.Host, r.RequestURI)
			_ = r.Header.Write(out)
		}
	}
	w.backend = serve(t, nil, http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) { w.requests.Add(1); app(out, r) }))
	w.gate = New(Options{Cluster: w, CookieKey: make([]byte, 32), Hold: hold, Log: slog.New(slog.DiscardHandler)})
	go w.gate.Report(t.Context())
	w.address = serve(t, nil, w.gate)
	w.set(func(*route.Route) {})
	globex := w.route()
	globex.Tenant, globex.UID, globex.Hosts = "globex", "uid-globex", []route.Host{{Name: other, Backends: []string{w.backend}}}
	w.gate.Set("globex-dev", globex)
	return w
}

func serve(t *testing.T, l net.Listener, h http.Handler) string {
	t.Helper()
	s := httptest.NewUnstartedServer(h)
	if l != nil {
		_ = s.Listener.Close()
		s.Listener = l
	}
	s.Config.Protocols = &http.Protocols{}
	s.Config.Protocols.SetHTTP1(true)
	s.Config.Protocols.SetUnencryptedHTTP2(true)
	s.Start()
	t.Cleanup(func() { _ = s.Config.Close() })
	return s.Listener.Addr().String()
}

func (w *world) route() route.Route {
	return route.Route{
		Tenant: "acme", Environment: "dev", UID: "uid-acme", Access: route.AccessOwners, State: route.Running,
		Owners: route.Subjects{Users: []string{"jane"}, Groups: []string{"team"}}, PublicKey: publicKey, Login: "https://login.example.com",
		Hosts: []route.Host{{Name: web, Backends: []string{w.backend}}, {Name: api, Backends: []string{w.backend}}},
	}
}

func (w *world) set(change func(*route.Route)) {
	r := w.route()
	change(&r)
	w.gate.Set("acme-dev", r)
}

func (w *world) Annotate(_ context.Context, _ string, annotations map[string]string) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.broken > 0 {
		w.broken--
		return errors.New("the API server is away")
	}
	for name := range annotations {
		w.written[name]++
	}
	return nil
}

func (w *world) Spend(_ context.Context, _, id string, _ int64) (bool, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	first := !w.spent[id]
	w.spent[id] = true
	return first, nil
}

func (w *world) writes(annotation string) int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.written[annotation]
}

func (w *world) eventually(what string, holds func() bool) {
	w.Helper()
	for began := time.Now(); !holds(); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > 2*time.Minute {
			w.Fatalf("it never happened: %s", what)
		}
	}
}

// sign returns a signed credential for jane at the host web.
func (w *world) sign(kind ticket.Kind, change func(*ticket.Pass)) string {
	w.Helper()
	later := time.Now().Add(time.Hour).Unix()
	p := &ticket.Pass{
		Visitor: ticket.Visitor{User: "jane", Email: "jane@example.com"},
		Kind:    kind, Environment: "uid-acme", Host: web, ID: rand.Text(), Expires: later, SessionEnds: later,
	}
	if change != nil {
		change(p)
	}
	text, err := p.Sign(key)
	if err != nil {
		w.Fatal(err)
	}
	return text
}

func (w *world) token() []string { return []string{httpproto.HeaderToken, w.sign(ticket.Token, nil)} }

func enter(ticket string) string { return httpproto.EnterPath + "?ticket=" + ticket }

// cookie signs jane in at the host web, and returns the header with her session.
func (w *world) cookie() []string {
	w.Helper()
	a := w.get(web, enter(w.sign(ticket.Ticket, nil)))
	a.want(http.StatusSeeOther, "")
	pair, _, _ := strings.Cut(a.header.Get("Set-Cookie"), ";")
	return []string{"Cookie", pair}
}

type answer struct {
	t      *testing.T
	status int
	header http.Header
	body   string
}

// request builds a request. Each element of headers is a list of header names and values.
func (w *world) request(method, host, path string, body io.Reader, headers ...[]string) *http.Request {
	w.Helper()
	r, err := http.NewRequestWithContext(w.Context(), method, "http://"+w.address+path, body)
	if err != nil {
		w.Fatal(err)
	}
	r.Host = host
	for _, list := range headers {
		for i := 0; i < len(list); i += 2 {
			r.Header.Add(list[i], list[i+1])
		}
	}
	return r
}

func (w *world) do(r *http.Request) answer {
	w.Helper()
	res, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		return answer{t: w.T, body: err.Error()}
	}
	defer func() { _ = res.Body.Close() }()
	body, _ := io.ReadAll(res.Body)
	return answer{w.T, res.StatusCode, res.Header, string(body)}
}

func (w *world) get(host, path string, headers ...[]string) answer {
	w.Helper()
	return w.do(w.request(http.MethodGet, host, path, nil, headers...))
}

func (a answer) want(status int, text string) {
	a.t.Helper()
	if a.status != status || !strings.Contains(a.body, text) {
		a.t.Errorf("want %d with %q, have %d:\n%.2000s", status, text, a.status, a.body)
	}
	if status == http.StatusServiceUnavailable && a.header.Get("Retry-After") == "" {
		a.t.Error("a 503 has no Retry-After")
	}
}

func (w *world) wantUntouched() {
	w.Helper()
	w.gate.mu.RLock()
	e := w.gate.byName["acme-dev"]
	w.gate.mu.RUnlock()
	e.mu.Lock()
	asked := e.wanted || !e.askedAt.IsZero()
	e.mu.Unlock()
	if n := w.requests.Load(); n > 0 || asked {
		w.Errorf("the app got %d requests, and a start was asked for: %t", n, asked)
	}
}
