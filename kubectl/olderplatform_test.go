package kubectl_test

import (
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"

	"github.com/steading-dev/steading/kubectl"
)

func TestAnOlderPlatformGivesOneErrorWithBothVersions(t *testing.T) {
	t.Setenv("KUBECONFIG", os.DevNull)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	for platform, want := range map[string]string{
		"0.10.0": "error: the platform has version 0.10.0, which is older than this plugin's v0.11.0",
		"0.11.0": "Error from server (BadRequest)",
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			if strings.Contains(r.URL.Path, "/configmaps/") {
				_, _ = io.WriteString(w, `{"data": {"version": "`+platform+`"}}`)
				return
			}
			w.WriteHeader(http.StatusBadRequest)
			_, _ = io.WriteString(w, `{"apiVersion": "v1", "kind": "Status", "status": "Failure", "reason": "BadRequest", "code": 400, "message": "unknown field"}`)
		}))
		root, out := kubectl.Command("v0.11.0"), &strings.Builder{}
		root.SetOut(out)
		root.SetErr(out)
		root.SetArgs([]string{"create", "acme/shop", "--image", "x", "--server", server.URL})
		if code := kubectl.Run(t.Context(), root); code != 1 || !strings.HasPrefix(out.String(), want) || !strings.Contains(out.String(), "unknown field") {
			t.Errorf("platform %s: exit code %d, want 1 and %q:\n%s", platform, code, want, out)
		}
		server.Close()
	}
}
