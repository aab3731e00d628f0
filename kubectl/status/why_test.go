package status_test

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

// changedEnvironment serves an environment whose status is about an earlier spec. If the platform answers, it refuses the change once
// the environment is watched.
func changedEnvironment(t *testing.T, answers bool) string {
	t.Helper()
	var answered atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		seen, admitted := "an earlier spec", `"status": "True"`
		if answered.Load() {
			seen, admitted = steading.ObservedMessage(nil, nil), `"status": "False", "reason": "BelowFloor", "message": "too little memory"`
		}
		claim := fmt.Sprintf(`{"metadata": {"name": "web", "namespace": "tenant-acme"}, "status": {"phase": "Running", "conditions": [
			{"type": "Ready", "status": "True"}, {"type": "Admitted", %s},
			{"type": "Observed", "status": "True", "reason": "Current", "message": %q}]}}`, admitted, seen)
		switch {
		case r.URL.Query().Has("watch"):
			answered.Store(answers)
			_, _ = fmt.Fprintf(w, `{"type": "MODIFIED", "object": %s}`, claim)
		case strings.HasSuffix(r.URL.Path, "/environments"):
			_, _ = fmt.Fprintf(w, `{"items": [%s]}`, claim)
		case strings.HasSuffix(r.URL.Path, "/environments/web"):
			_, _ = io.WriteString(w, claim)
		default:
			_, _ = io.WriteString(w, "{}")
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestWhyRightAfterAChange(t *testing.T) {
	for answers, want := range map[bool]string{true: "too little memory", false: "yet to answer the last change"} {
		out, code := plugintest.Execute(t.Context(), t, "why acme/web --server "+changedEnvironment(t, answers))
		if code != 0 || !strings.Contains(out, want) {
			t.Errorf("want exit code 0 and %q, got %d:\n%s", want, code, out)
		}
	}
}
