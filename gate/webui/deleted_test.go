package webui

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/internal/client"
)

// An archive is a fake API server with backups of the environment shop, and of Mia's and Dan's deleted environments. The bearer token is
// the user's name. Only Olga is an owner.
type archive struct{ lists atomic.Int32 }

func (a *archive) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	w.Header().Set("Content-Type", "application/json")
	user := strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")
	body, _ := io.ReadAll(r.Body)
	backup := func(name, person, phase string) string {
		return fmt.Sprintf(`{"name": %q, "phase": %q, "dataAt": "2026-03-15T12:00:00Z", "expiresAt": "2026-04-15T12:00:00Z", "claim": "spec: {person: %s}"}`,
			name, phase, person)
	}
	switch last := path.Base(r.URL.Path); {
	case r.URL.Query().Has("watch"):
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	case last == "selfsubjectreviews":
		_, _ = fmt.Fprintf(w, `{"status": {"userInfo": {"username": %q}}}`, user)
	case r.Method == http.MethodPost:
		_, _ = fmt.Fprintf(w, `{"status": {"allowed": %t}}`, user == "olga" || !strings.Contains(string(body), "deletecollection"))
	case last == "tenantexports":
		a.lists.Add(1)
		_, _ = fmt.Fprintf(w, `{"items": [{"metadata": {"namespace": "tenant-acme", "name": "nightly"}, "status": {"environments": [%s, %s, %s, %s]}}]}`,
			backup("shop", "mia", "Complete"), backup("blog", "mia", "Complete"), backup("wiki", "dan", "Complete"), backup("lost", "mia", "Failed"))
	case last == "environments" && r.URL.Query().Get("fieldSelector") == "":
		_, _ = io.WriteString(w, `{"items": [{"metadata": {"namespace": "tenant-acme", "name": "shop"}}]}`)
	case last == "tenants":
		_, _ = io.WriteString(w, `{"items": [{"metadata": {"namespace": "steading-system", "name": "acme"}}]}`)
	case path.Base(path.Dir(r.URL.Path)) == "environments":
		w.WriteHeader(http.StatusNotFound)
	default:
		_, _ = io.WriteString(w, `{"items": []}`)
	}
}

func get(t *testing.T, h http.Handler, address string) string {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequestWithContext(t.Context(), http.MethodGet, address, nil))
	return w.Body.String()
}

func (a *archive) serverOf(t *testing.T, user string) *server {
	t.Helper()
	api := httptest.NewServer(a)
	t.Cleanup(api.Close)
	return newSite("", frame{Changes: true}).open(t.Context(), client.For(&rest.Config{Host: api.URL, BearerToken: user}, ""))
}

func TestDeletedEnvironmentsAreOfferedToUsersWhoMayRestoreThem(t *testing.T) {
	const blog, wiki = `href="/environments/acme/blog/clone"`, `href="/environments/acme/wiki/clone"`
	for name, tc := range map[string]struct {
		user, path string
		has, not   []string
	}{
		"an owner's list":      {"olga", "/environments", []string{blog, wiki, "Data of 2026-03-1", "kept until 2026-04-1"}, []string{"shop/clone", "lost"}},
		"a member's list":      {"mia", "/environments", []string{blog}, []string{"wiki"}},
		"a filter by name":     {"olga", "/environments?q=Blo", []string{blog}, []string{"wiki", "No environments match"}},
		"a filter by user":     {"olga", "/environments?q=deleted+dan", []string{wiki}, []string{"blog"}},
		"a filter by state":    {"olga", "/environments?state=Good", nil, []string{`id="deleted"`}},
		"another tenant":       {"olga", "/environments?tenant=globex", nil, []string{`id="deleted"`}},
		"a member's own page":  {"mia", "/environments/acme/blog", []string{blog}, nil},
		"a colleague's page":   {"mia", "/environments/acme/wiki", []string{"does not exist"}, []string{wiki}},
		"a member's own form":  {"mia", "/environments/acme/blog/clone", []string{`value="nightly"`}, nil},
		"a colleague's form":   {"mia", "/environments/acme/wiki/clone", []string{"belong to another user"}, []string{"<input"}},
		"an owner's form":      {"olga", "/environments/acme/wiki/clone", []string{`value="nightly"`}, nil},
		"only a failed backup": {"mia", "/environments/acme/lost/clone", []string{"has no backup"}, []string{"<input"}},
	} {
		t.Run(name, func(t *testing.T) {
			wantTexts(t, get(t, new(archive).serverOf(t, tc.user).routes(), tc.path), tc.has, tc.not)
		})
	}
}

func wantTexts(t *testing.T, page string, has, not []string) {
	t.Helper()
	for _, text := range has {
		if !strings.Contains(page, text) {
			t.Errorf("want %s in:\n%s", text, page)
		}
	}
	for _, text := range not {
		if strings.Contains(page, text) {
			t.Errorf("do not want %s in:\n%s", text, page)
		}
	}
}

func TestBackupsAreListedAgainOnlyAfterADeletion(t *testing.T) {
	a := &archive{}
	s := a.serverOf(t, "olga")
	for _, typed := range []string{"b", "bl", "blo"} {
		get(t, s.routes(), "/environments?q="+typed)
	}
	if n := a.lists.Load(); n != 1 {
		t.Errorf("typing into the filter has listed the backups %d times", n)
	}
	s.store.change(func() {
		for _, src := range s.store.sources {
			delete(src.claims, shopPath)
		}
	})
	wantTexts(t, get(t, s.routes(), "/environments"), []string{shopPath + "/clone"}, nil)
}

func TestAListedUserWithoutARoleIsAskedToWait(t *testing.T) {
	p := &platform{}
	p.removed.Store(true)
	api := httptest.NewServer(p)
	t.Cleanup(api.Close)
	for listed, want := range map[bool]string{true: "Your access is being set up", false: "You have no role here"} {
		h := Hosted{URL: hostedURL, SessionOf: func(*http.Request) (Session, error) {
			return Session{
				IsListed: func() bool { return listed }, Connect: func(context.Context) (*rest.Config, error) { return &rest.Config{Host: api.URL}, nil },
			}, nil
		}}.Handler(t.Context())
		wantTexts(t, get(t, h, hostedURL+"/"), []string{want}, nil)
	}
}
