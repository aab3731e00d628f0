package api_test

import (
	"encoding/base64"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/steading-dev/steading/providers/forgejo/api"
)

func TestRefusalsNameTheirCause(t *testing.T) {
	w := newWorld(t)
	must(t, w.AddRepository("acme", "private", true))
	must(t, w.AddAdministrator("acme/private", "bob"))
	must(t, w.DisableActions("acme/web"))
	token, err := w.AddToken("ann", "all")
	must(t, err)
	for want, c := range map[string]*api.Client{
		"a collaborator's admin permissions are not enough": w.client(t, api.Repository("acme", "private"), "bob", "all"),
		"has Actions disabled":                              w.client(t, api.Repository("acme", "web"), "ann", "all"),
		"still base64":                                      newClient(t, api.Config{URL: w.url, Token: base64.StdEncoding.EncodeToString([]byte(token)), Scope: api.User()}),
	} {
		if _, err := c.Runners(t.Context(), account()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("have %v, want %q", err, want)
		}
	}
}

func TestAWebUIURLIsRejectedWithTheSettingsToChange(t *testing.T) {
	w := newWorld(t)
	token, err := w.AddToken("ann", "all")
	must(t, err)
	mux := http.NewServeMux()
	mux.Handle("/git/", http.StripPrefix("/git", w))
	mux.HandleFunc("/api/", func(out http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "" {
			t.Errorf("the token went to %s", r.URL)
		}
		http.NotFound(out, r)
	})
	below := httptest.NewServer(mux)
	t.Cleanup(below.Close)

	const repository = "; to serve that repository, also set spec.forgejo.scope to {repository: acme/web}"
	for address, ending := range map[string]string{
		w.url + "/acme":                          "url to " + w.url,
		w.url + "/org/globex/settings/actions":   "url to " + w.url + "; to serve that organization, also set spec.forgejo.scope to {organization: globex}",
		w.url + "/acme/web.git":                  "url to " + w.url + repository,
		w.url + "/acme/web/src/branch/main/a/b/": "url to " + w.url + repository,
		w.url + "/user/login":                    "url to " + w.url,
		below.URL + "/git/acme/web":              "url to " + below.URL + "/git" + repository,
		below.URL + "/wiki":                      "any proxy in front of the server",
	} {
		_, err := newClient(t, api.Config{URL: address, Token: token, Scope: api.Organization("acme")}).Runners(t.Context(), account())
		if !errors.Is(err, api.ErrNotForgejo) || !strings.HasSuffix(err.Error(), ending) {
			t.Errorf("%s: have %v, want it to end with %q", address, err, ending)
		}
	}
	if _, err := newClient(t, api.Config{URL: below.URL + "/git/", Token: token, Scope: api.Organization("acme")}).Runners(t.Context(), account()); err != nil {
		t.Errorf("a server below a path: %v", err)
	}
}
