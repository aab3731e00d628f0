package preview

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/forge"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/build"
)

// A claimStore is a fake API server with the environments of one tenant. Its only user is ci.
type claimStore struct {
	mu     sync.Mutex
	claims map[string]*steading.Environment
}

func (c *claimStore) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	c.mu.Lock()
	defer c.mu.Unlock()
	var answer any
	switch name := path.Base(r.URL.Path); {
	case name == "selfsubjectreviews":
		answer = json.RawMessage(`{"status": {"userInfo": {"username": "ci"}}}`)
	case name == "environments":
		answer = map[string]any{"items": slices.Collect(maps.Values(c.claims))}
	case c.claims[name] == nil:
		w.WriteHeader(http.StatusNotFound)
	case r.Method == http.MethodDelete:
		delete(c.claims, name)
	default:
		answer = c.claims[name]
	}
	_ = json.NewEncoder(w).Encode(answer) //nolint:errchkjson // The client detects a failed write.
}

// addBuilder adds a builder as a build leaves it: isolated, with access to a registry at a private IP address.
func (c *claimStore) addBuilder(name, person, scope string) {
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: name}}
	e.Spec.Person = person
	e.Spec.Builder = &steading.Builder{Scope: build.ScopeFor(scope, nil, &steading.Network{Isolated: true})}
	e.Spec.Network = &steading.Network{Isolated: true, Allow: []steading.Destination{{CIDR: "10.0.0.7/32", Port: 5000}}}
	c.claims[name] = e
}

func (c *claimStore) names() string {
	c.mu.Lock()
	defer c.mu.Unlock()
	return strings.Join(slices.Sorted(maps.Keys(c.claims)), " ")
}

func TestTheBuildersOfClosedPullRequestsAreDeleted(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		state := "closed"
		if path.Base(r.URL.Path) == "2" {
			state = "open"
		}
		_, _ = fmt.Fprintf(w, `{"state": %q, "head": {"sha": %q}}`, state, strings.Repeat("a", 40))
	}))
	defer server.Close()
	t.Setenv("GITEA_TOKEN", jobToken)
	for _, repository := range []string{"shop", "a-repository-whose-previews-get-hashed-names"} {
		job, err := forge.FindJob(server.URL+"/acme/"+repository+"/pulls/7", os.Getenv)
		must(t, err)
		o := &Options{Job: job, Streams: terminal.Streams{Err: io.Discard}}
		preview := func(number int) string { return path.Base(o.nameOf(number)) }
		store := &claimStore{claims: map[string]*steading.Environment{"preview": {ObjectMeta: metav1.ObjectMeta{Name: preview(3)}}}}
		store.addBuilder("closed", "ci", preview(1))
		store.addBuilder("closed-and-newer", "ci", preview(12))
		store.addBuilder("first-build", "ci", preview(2))
		store.addBuilder("with-preview", "ci", preview(3))
		store.addBuilder("own", "ci", preview(7))
		store.addBuilder("other-user", "ada", preview(1))
		store.addBuilder("other-repository", "ci", "blog-pr-1")
		store.addBuilder("no-scope", "ci", "")
		api := httptest.NewServer(store)
		t.Cleanup(api.Close)
		c := client.For(&rest.Config{Host: api.URL}, "")

		must(t, o.sweep(t.Context(), c, "tenant-acme"))
		if got, want := store.names(), "first-build no-scope other-repository other-user own preview with-preview"; got != want {
			t.Errorf("%s: a job has left %s, want %s", repository, got, want)
		}
		must(t, build.RemoveBuilders(t.Context(), c, "tenant-acme", o.name()))
		if got, want := store.names(), "first-build no-scope other-repository other-user preview with-preview"; got != want {
			t.Errorf("%s: closing the pull request has left %s, want %s", repository, got, want)
		}
	}
}
