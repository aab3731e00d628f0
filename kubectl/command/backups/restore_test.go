package backups_test

import (
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/internal/plugintest"
)

// restoreServer returns the URL of an API server that stores the TenantRestore that it receives, and then rejects it.
func restoreServer(t *testing.T, received *atomic.Pointer[backupv1.TenantRestore]) string {
	t.Helper()
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasSuffix(r.URL.Path, "/tenantexports"):
			_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "nightly"}, "status": {"environments": [
				{"name": "main", "phase": "Complete"}, {"name": "dev", "phase": "Complete"}]}}]}`)
		case strings.HasSuffix(r.URL.Path, "/environments"):
			_, _ = io.WriteString(w, `{"items": [{"metadata": {"name": "dev", "namespace": "tenant-acme", "uid": "1"}, "spec": {"type": "runtime"}}]}`)
		case strings.HasSuffix(r.URL.Path, "/tenantrestores"):
			restore := &backupv1.TenantRestore{}
			if err := json.NewDecoder(r.Body).Decode(restore); err != nil {
				t.Error(err)
			}
			received.Store(restore)
			w.WriteHeader(http.StatusBadRequest)
		default:
			w.WriteHeader(http.StatusNotFound)
		}
	}))
	t.Cleanup(server.Close)
	return server.URL
}

func TestDataFromRequestsARefresh(t *testing.T) {
	type request struct {
		refresh                      bool
		environment, export, service string
	}
	for flags, tc := range map[string]struct {
		want    request
		refusal string
	}{
		"":                                   {},
		"--data-from main":                   {want: request{true, "main", "nightly", ""}},
		"--data-from acme/main --service db": {want: request{true, "main", "nightly", "db"}},
		"--data-from main --from older":      {want: request{true, "main", "older", ""}},
		"--data-from dev --from safety":      {want: request{true, "", "safety", ""}},
		"--data-from other/main":             {refusal: "between tenants"},
		"--data-from empty":                  {refusal: "empty has no backup"},
		"--data-from=":                       {refusal: "--data-from is empty"},
		"--data-from main --path src":        {refusal: "cannot be combined"},
	} {
		var received atomic.Pointer[backupv1.TenantRestore]
		out, _ := plugintest.Execute(t.Context(), t, "restore acme/dev --server "+restoreServer(t, &received)+" "+flags)
		r := received.Load()
		if (r == nil) != (tc.refusal != "") || !strings.Contains(out, tc.refusal) {
			t.Errorf("%q: the server received %+v, and the output is %q", flags, r, out)
		}
		if r == nil {
			continue
		}
		if got := (request{r.Spec.Refresh, r.Spec.From.Environment, r.Spec.From.Export, r.Spec.Service}); got != tc.want {
			t.Errorf("%q: got %+v, want %+v", flags, got, tc.want)
		}
	}
}

func TestARefreshFailsOnlyForMissingData(t *testing.T) {
	for reason, want := range map[string]int{datagaps.KeptOnHome: 1, datagaps.NotNeeded: 0, datagaps.NoVolume: 0} {
		const dev = `{"metadata": {"name": "dev", "namespace": "tenant-acme", "uid": "1"}, "spec": {"type": "runtime"}}`
		restore := `{"metadata": {"name": "refresh"}, "status": {"phase": "Complete", "message": "restored; db is not restored", "safetyExport": "safety",
			"notIncluded": [{"name": "db", "reason": "` + reason + `"}]}}`
		objects := map[string]string{
			"dev": dev, "environments": `{"items": [` + dev + `]}`, "tenantrestores": restore, "refresh": restore,
			"tenantexports": `{"items": [{"metadata": {"name": "nightly"}, "status": {"environments": [{"name": "main", "phase": "Complete"}]}}]}`,
		}
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if object := objects[path.Base(r.URL.Path)]; object != "" {
				_, _ = io.WriteString(w, object)
			} else {
				w.WriteHeader(http.StatusNotFound)
			}
		}))
		t.Cleanup(server.Close)
		out, code := plugintest.Execute(t.Context(), t, "restore acme/dev --data-from main --server "+server.URL)
		if code != want || !strings.Contains(out, "db is not restored") || !strings.Contains(out, "To undo this") {
			t.Errorf("%s: exit code %d, want %d:\n%s", reason, code, want, out)
		}
	}
}
