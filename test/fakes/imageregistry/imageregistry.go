// Package imageregistry is a fake image registry that requires a credential for every push, as hosted registries do.
package imageregistry

import (
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/google/go-containerregistry/pkg/registry"
)

// Password is the password of every user.
const Password = "secret"

// Start starts a registry, and returns its host. anonymous is the status of the requests for a manifest that have no credential. With
// [http.StatusOK], the repositories are public.
func Start(t *testing.T, anonymous int) string {
	t.Helper()
	inner := registry.New(registry.Logger(log.New(io.Discard, "", 0)))
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, password, _ := r.BasicAuth()
		reads := r.Method != http.MethodPut && strings.Contains(r.URL.Path, "/manifests/")
		w.Header().Set("WWW-Authenticate", `Basic realm="registry"`)
		switch {
		case password == Password, reads && anonymous == http.StatusOK:
			inner.ServeHTTP(w, r)
		case reads:
			w.WriteHeader(anonymous)
		default:
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	t.Cleanup(server.Close)
	return server.Listener.Addr().String()
}
