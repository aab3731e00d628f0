package webui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
)

const (
	hostedURL = "https://login.example.com"
	shopPath  = "/environments/acme/shop"
)

// A platform is a fake API server with one environment. It records Ada's changes, and rejects those of all other users.
type platform struct {
	mu      sync.Mutex
	patches []string
	// removed, when true, simulates that all roles have been revoked.
	removed atomic.Bool
}

func (p *platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	const shop = `{"metadata": {"namespace": "tenant-acme", "name": "shop"},
		"spec": {"type": "runtime", "version": "1.0.0", "state": "Running", "person": "ada"}}`
	switch {
	case r.URL.Query().Has("watch"):
	case p.removed.Load() && strings.HasSuffix(r.URL.Path, "reviews"):
		_, _ = io.WriteString(w, "{}")
	case strings.Contains(r.URL.Path, "/tenant-globex/"):
		w.WriteHeader(http.StatusForbidden)
	case strings.HasSuffix(r.URL.Path, "/environments"):
		_, _ = io.WriteString(w, `{"items": [`+shop+`]}`)
	case !strings.HasSuffix(r.URL.Path, "/environments/shop"):
		_, _ = io.WriteString(w, `{"status": {"allowed": true}}`)
	case r.Method == http.MethodGet:
		_, _ = io.WriteString(w, shop)
	case r.Header.Get("Authorization") != "Bearer ada":
		w.WriteHeader(http.StatusForbidden)
		_, _ = io.WriteString(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "Forbidden", "code": 403,
			"message": "ValidatingAdmissionPolicy 'p' with binding 'b' denied request: environment shop belongs to ada"}`)
	case !r.URL.Query().Has("dryRun"):
		body, _ := io.ReadAll(r.Body)
		p.mu.Lock()
		defer p.mu.Unlock()
		p.patches = append(p.patches, string(body))
	}
}

// hostedOn returns a hosted web UI that takes the user's name from the Cookie header.
func hostedOn(t *testing.T, p *platform) http.Handler {
	t.Helper()
	api := httptest.NewServer(p)
	t.Cleanup(api.Close)
	return Hosted{URL: hostedURL, PluginURL: "https://example.com/download/v1.2.3", SessionOf: func(r *http.Request) (Session, error) {
		user := r.Header.Get("Cookie")
		switch user {
		case "":
			return Session{}, ErrSignedOut
		case "unchecked":
			return Session{}, context.DeadlineExceeded
		}
		return Session{ID: user, User: user, Connect: func(context.Context) (*rest.Config, error) {
			if user == "stranger" {
				return nil, client.ErrNoTenant
			}
			return &rest.Config{Host: api.URL, BearerToken: user}, nil
		}}, nil
	}}.Handler(t.Context())
}

func TestHosted(t *testing.T) {
	const environment = "https://web.acme-shop.example.com"
	own := http.Header{"Origin": {hostedURL}, "Sec-Fetch-Site": {"same-origin"}}
	sibling := func(as string) http.Header {
		return http.Header{"Sec-Fetch-Site": {"same-site"}, "Sec-Fetch-Dest": {as}}
	}
	for name, tc := range map[string]struct {
		user, path, action string
		header             http.Header
		status             int
		says, patch        string
	}{
		"a newcomer":             {path: "/", status: 200, says: "kubectl steading login login.example.com"},
		"the download":           {path: "/join", status: 200, says: "download/v1.2.3/kubectl-steading_v1.2.3_darwin_arm64.tar.gz"},
		"a link before sign-in":  {path: shopPath, status: 401, says: "/sign-in?return=%2Fenvironments%2Facme%2Fshop"},
		"a button before":        {path: shopPath, action: "stop", header: own, status: 401},
		"an outage":              {user: "unchecked", path: "/", status: 503, says: "you are not signed out"},
		"no role":                {user: "stranger", path: "/", status: 403, says: "add stranger to a tenant"},
		"its person's buttons":   {user: "ada", path: shopPath, status: 200, says: `value="restart"`},
		"a colleague has none":   {user: "dan", path: shopPath, status: 200, says: "Environment shop belongs to ada."},
		"stop":                   {user: "ada", path: shopPath, action: "stop", header: own, status: 303, patch: `"state":"Stopped"`},
		"restart":                {user: "ada", path: shopPath, action: "restart", header: own, status: 303, patch: "steading.dev/restart"},
		"keep awake":             {user: "ada", path: shopPath, action: "awake", header: own, status: 303, patch: "steading.dev/awake-until"},
		"a colleague stops":      {user: "dan", path: shopPath, action: "stop", header: own, status: 403, says: "Cannot stop shop"},
		"another tenant's":       {user: "ada", path: "/environments/globex/web", status: 403, says: "You have no role in its tenant"},
		"no such button":         {user: "ada", path: shopPath, action: "delete", header: own, status: 400},
		"an environment's form":  {user: "ada", path: shopPath, action: "stop", header: http.Header{"Origin": {environment}}, status: 403},
		"a form without origin":  {user: "ada", path: shopPath, action: "stop", header: http.Header{"Origin": {"null"}}, status: 403},
		"a form without a trace": {user: "ada", path: shopPath, action: "stop", status: 403},
		"an environment fetches": {user: "ada", path: shopPath, header: sibling("empty"), status: 403},
		"an environment frames":  {user: "ada", path: shopPath, header: sibling("iframe"), status: 403},
		"an environment links":   {user: "ada", path: shopPath, header: sibling("document"), status: 200},
	} {
		t.Run(name, func(t *testing.T) {
			p, w := &platform{}, httptest.NewRecorder()
			r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, hostedURL+tc.path, nil)
			if tc.action != "" {
				r = httptest.NewRequestWithContext(t.Context(), http.MethodPost, hostedURL+tc.path, strings.NewReader("action="+tc.action))
			}
			for key, values := range tc.header {
				r.Header[key] = values
			}
			r.Header.Set("Cookie", tc.user)
			r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
			hostedOn(t, p).ServeHTTP(w, r)
			if w.Code != tc.status || !strings.Contains(w.Body.String(), tc.says) {
				t.Errorf("status %d, want %d and %q in:\n%s", w.Code, tc.status, tc.says, w.Body)
			}
			p.mu.Lock()
			defer p.mu.Unlock()
			if len(p.patches) != min(1, len(tc.patch)) || !strings.Contains(strings.Join(p.patches, ""), tc.patch) {
				t.Errorf("the patches are %q, want %q", p.patches, tc.patch)
			}
		})
	}
}

func TestLoadedViewReflectsARemovedRoleImmediately(t *testing.T) {
	p := &platform{}
	api := httptest.NewServer(p)
	t.Cleanup(api.Close)
	s := newSite("", frame{Hosted: true}).open(t.Context(), client.For(&rest.Config{Host: api.URL}, ""))
	if now := s.store.loaded(t.Context()); len(now.claims[environments]) != 1 {
		t.Fatalf("before the removal: %+v", now)
	}
	p.removed.Store(true)
	for looked := false; !looked; { // The first lists can arrive before the initial sync has finished.
		s.store.change(func() {
			looked = !s.store.scopeAt.IsZero()
			if looked {
				s.store.scopeAt = s.store.scopeAt.Add(-scopeAge)
			}
		})
	}
	w := httptest.NewRecorder()
	s.routes().ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/environments", nil))
	if page := w.Body.String(); strings.Contains(page, shopPath) || !strings.Contains(page, "You have no role here") {
		t.Errorf("after the removal:\n%s", page)
	}
}

func TestAUsageTimeoutIsShownAsASlowResponse(t *testing.T) {
	var page strings.Builder
	late := &usageView{Err: fmt.Errorf("get: %w", context.DeadlineExceeded)}
	if err := parseTemplates("").ExecuteTemplate(&page, "usage.html", scoped{Value: late}); err != nil || !strings.Contains(page.String(), "slow to respond") {
		t.Errorf("%v:\n%s", err, &page)
	}
}

func TestHostedUIEnforcesLimits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		following := 0
		vs := &visitors{sessions: map[string]*visitor{}, follow: func(Session, *client.Client) (http.Handler, func()) {
			following++
			return nil, func() { following-- }
		}}
		var leaving []func()
		enter := func(person int) error {
			name := fmt.Sprint("person", person)
			_, leave, err := vs.enter(t.Context(), Session{ID: name, User: name, Connect: func(context.Context) (*rest.Config, error) { return &rest.Config{}, nil }})
			if err == nil {
				leaving = append(leaving, leave)
			}
			return err
		}
		want := func(what string, got, want error) {
			t.Helper()
			if !errors.Is(got, want) {
				t.Fatalf("%s: got %v, want %v", what, got, want)
			}
		}
		for person := range MaxSessions {
			want("within the limit", enter(person), nil)
		}
		want("one more person", enter(MaxSessions), errFull)
		leaving[0]()
		want("in the place of somebody who has left", enter(MaxSessions), nil)
		for range maxOwnRequests - 1 {
			want("another tab", enter(1), nil)
		}
		want("one more tab", enter(1), errTabs)

		for _, leave := range leaving[1:] {
			leave()
		}
		time.Sleep(linger + time.Second)
		vs.mu.Lock()
		defer vs.mu.Unlock()
		if following != 0 {
			t.Errorf("the claims of %d people are still followed", following)
		}
	})
}

func TestIdenticalClaimsShareACacheEntry(t *testing.T) {
	var d claimCache
	text := func(phase string) []byte {
		return fmt.Appendf(nil, `{"metadata": {"name": "shop"}, "status": {"phase": %q}}`, phase)
	}
	first := d.claim(environments, text("Running"))
	runtime.GC()
	if d.claim(environments, text("Running")) != first || d.claim(environments, text("Failed")).Phase != "Failed" {
		t.Error("the same text gives another claim, or another text the same")
	}
}
