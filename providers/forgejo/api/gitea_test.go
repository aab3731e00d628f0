package api_test

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/forgejo/api"
	"github.com/steading-dev/steading/test/fakes/forgejo"
)

// These tests cover the cases that cannot be produced with the real server in test/suites/forge.

func TestGiteasClientNamesAnotherOrAnOlderServer(t *testing.T) {
	w := newWorld(t)
	token, err := w.AddToken("root", "all")
	must(t, err)
	c := newClient(t, api.Config{Kind: steading.ForgeGitea, URL: w.url, Token: token, Scope: api.Instance()})
	for version, want := range map[string]string{
		"15.0.2+gitea-1.22.0": "use spec.forgejo instead of spec.gitea",
		"1.24.7":              "Gitea 1.25 or later",
	} {
		w.SetVersion(version)
		if _, err := c.Runners(t.Context(), account()); !errors.Is(err, api.ErrUnsupported) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: have %v, want %q", version, err, want)
		}
	}
}

func TestACallingJobNeedsNoRunnerSinceGitea127(t *testing.T) {
	for version, want := range map[string]int{"1.26.2": 2, "1.27.3": 1, "28.4.0": 1} {
		server := forgejo.NewGitea(forgejo.Options{Version: version})
		must(t, server.AddUser("root", true))
		must(t, server.AddRepository("root", "shop", false))
		for _, labels := range [][]string{nil, {"linux"}} {
			_, err := server.Queue(forgejo.NewJob{Repository: "root/shop", Labels: labels})
			must(t, err)
		}
		token, err := server.AddToken("root", "all")
		must(t, err)
		srv := httptest.NewServer(server)
		t.Cleanup(srv.Close)
		c := newClient(t, api.Config{Kind: steading.ForgeGitea, URL: srv.URL, Token: token, Scope: api.Instance()})
		if jobs, _, err := c.Jobs(t.Context(), nil, account()); len(jobs) != want || err != nil {
			t.Errorf("%s: have %+v and %v, want %d jobs", version, jobs, err, want)
		}
	}
}

func TestGiteasQueueIsReadPageByPage(t *testing.T) {
	job := func(id int) string { return fmt.Sprintf(`{"id": %d, "status": "queued", "labels": ["a"]}`, id) }
	for name, tc := range map[string]struct {
		pages map[string]string
		want  int
		whole bool
	}{
		"Paged":      {map[string]string{"": job(1) + "," + job(2), "2": job(2) + "," + job(3)}, 3, true},
		"Miscounted": {map[string]string{"": job(1)}, 1, true},
		"TooLong":    {map[string]string{"": job(1) + "," + strings.Repeat(" ", 9<<20) + job(2)}, 1, false},
	} {
		t.Run(name, func(t *testing.T) {
			srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Type", "application/json")
				_, _ = fmt.Fprintf(w, `{"jobs": [%s], "total_count": 3}`, tc.pages[r.URL.Query().Get("page")])
			}))
			t.Cleanup(srv.Close)
			c := newClient(t, api.Config{Kind: steading.ForgeGitea, URL: srv.URL, Token: "t", Scope: api.Instance()})
			if jobs, whole, err := c.Jobs(t.Context(), nil, account()); len(jobs) != tc.want || whole != tc.whole || err != nil {
				t.Errorf("have %+v, whole: %t, %v", jobs, whole, err)
			}
		})
	}
}
