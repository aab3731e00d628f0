package up_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

func TestOwnersFirstUpSendsNoMembershipRequest(t *testing.T) {
	plugintest.InFolderWith(t, map[string]string{"compose.yaml": "name: shop\nservices: {web: {image: x}}"})
	for _, line := range []string{"up", "up shop"} {
		var asked []string
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			asked = append(asked, r.Method+" "+path.Base(r.URL.Path))
			if r.Method == http.MethodGet {
				w.WriteHeader(http.StatusNotFound)
			}
			_, _ = io.Copy(w, r.Body)
		}))
		out, code := plugintest.Execute(t.Context(), t, line+" -n tenant-acme --wait=false --server "+server.URL)
		server.Close()
		slices.Sort(asked)
		const want = "GET shop, GET shop.compose, POST environments, POST selfsubjectreviews"
		if got := strings.Join(asked, ", "); code != 0 || got != want {
			t.Errorf("%s sends %s, want %s:\n%s", line, got, want, out)
		}
	}
}
