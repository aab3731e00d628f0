package client

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"k8s.io/client-go/rest"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// An interrupter is a writer that simulates Ctrl-C when the first line is written.
type interrupter struct {
	strings.Builder
	cancel context.CancelFunc
}

func (i *interrupter) Write(p []byte) (int, error) {
	i.cancel()
	return i.Builder.Write(p)
}

func TestABackupWaitsForTheEndOfItsOwnPause(t *testing.T) {
	const paused = `"conditions": [{"type": "Paused", "status": "True"}]`
	for status, waits := range map[string]bool{
		paused + `, "pausedBy": {"kind": "TenantExport", "name": "good"}`:   true,
		paused + `, "pausedBy": {"kind": "TenantExport", "name": "good-2"}`: false,
		paused + `, "pausedBy": {"kind": "TenantRestore", "name": "good"}`:  false,
		`"conditions": [{"type": "Paused", "status": "False"}]`:             false,
		paused: true, // Crossplane has written only the first half of the status.
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = fmt.Fprintf(w, `{"status": {%s}}`, status)
		}))
		ctx, cancel := context.WithCancel(t.Context())
		out := &interrupter{cancel: cancel}
		For(&rest.Config{Host: server.URL}, dev.Namespace).AwaitResumed(ctx, dev, steading.Holder{Kind: "TenantExport", Name: "good"}, "saved", NewSteps(out))
		cancel()
		server.Close()
		if got := out.String(); strings.Contains(got, "saved; waiting") != waits || strings.Contains(got, "why acme/dev") != waits {
			t.Errorf("%s: want a wait to be %t, and got %q", status, waits, got)
		}
	}
}

func TestBackupContinuesAfterTheWaitTimesOut(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprint(w, `{"status": {"environments": [{"phase": "Running"}]}}`)
	}))
	defer server.Close()
	ctx, cancel := WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	out := &strings.Builder{}
	_, err := For(&rest.Config{Host: server.URL}, dev.Namespace).AwaitBackup(ctx, Ref{Resource: TenantExports, Namespace: dev.Namespace, Name: "slow"}, out)
	if !errors.Is(err, ErrTimeout) || !strings.Contains(out.String(), "The backup continues") {
		t.Errorf("got %v, and %q", err, out)
	}
}

func TestADeletedRestoreIsReportedAsCancelled(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodPost {
			http.NotFound(w, r)
			return
		}
		_, _ = fmt.Fprint(w, `{"metadata": {"name": "undo"}}`)
	}))
	defer server.Close()
	out, c := &strings.Builder{}, For(&rest.Config{Host: server.URL}, dev.Namespace)
	r, err := c.Restore(t.Context(), dev.Namespace, dev.Name, backupv1.TenantRestoreSpec{}, RestoreOptions{Timeout: time.Minute, Progress: out})
	if r == nil || !errors.Is(err, errCancelled) || out.Len() > 0 {
		t.Errorf("got %v, %v and the output %q, want only a cancellation", r, err, out)
	}
}

func TestTheRestoreOfALostVolumeWaitsForTheStart(t *testing.T) {
	lost := dev.DeepCopy()
	lost.Status.SetConditions(xpv2.Condition{Type: steading.ConditionDataKept, Reason: steading.ReasonVolumeLost})
	for status, want := range map[string]string{
		`"phase": "Provisioning"`: "back; waiting",
		`"phase": "Failed"`:       "is not running yet",
		`"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]`: "",
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = fmt.Fprintf(w, `{"status": {%s}}`, status)
		}))
		ctx, cancel := context.WithCancel(t.Context())
		out := &interrupter{cancel: cancel}
		For(&rest.Config{Host: server.URL}, dev.Namespace).AwaitResumed(ctx, lost, steading.Holder{Kind: "TenantRestore"}, "back", NewSteps(out))
		cancel()
		server.Close()
		if got := out.String(); !strings.Contains(got, want) || want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", status, got, want)
		}
	}
}
