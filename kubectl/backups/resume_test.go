package backups

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/steading-dev/steading/kubectl/caller"
)

// An interrupter presses Ctrl-C at the first line.
type interrupter struct {
	strings.Builder
	cancel context.CancelFunc
}

func (i *interrupter) Write(p []byte) (int, error) {
	i.cancel()
	return i.Builder.Write(p)
}

func TestABackupWaitsForTheEndOfItsOwnPause(t *testing.T) {
	for message, waits := range map[string]bool{
		"paused for TenantExport good, until noon": true,
		"resuming after TenantExport good":         true,
		"resuming after TenantExport good-2":       false,
		"":                                         false,
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = fmt.Fprintf(w, `{"status": {"conditions": [{"type": "Paused", "message": %q}]}}`, message)
		}))
		ctx, cancel := context.WithCancel(t.Context())
		out := &interrupter{cancel: cancel}
		awaitResumed(ctx, caller.For(&rest.Config{Host: server.URL}, dev.Namespace), dev, "TenantExport good", "saved", out)
		cancel()
		server.Close()
		if got := out.String(); strings.Contains(got, "saved; waiting") != waits || strings.Contains(got, "why acme/dev") != waits {
			t.Errorf("%q: want a wait to be %t, and got %q", message, waits, got)
		}
	}
}
