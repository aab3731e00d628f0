package client

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

const outageMessage = "context office has been unreachable since "

// inOutage returns a target whose stored environment reports an outage. The handler serves all requests that do not read the environment.
func inOutage(t *testing.T, handler http.HandlerFunc) (*Target, *steading.Environment) {
	t.Helper()
	e := &steading.Environment{ObjectMeta: metav1.ObjectMeta{Namespace: "tenant-acme", Name: "web", UID: "web"}}
	e.Status.Context = &steading.PlacedContext{Name: "office"}
	stored := e.DeepCopy()
	stored.Status.Context.Outage = &steading.ContextOutage{Reason: "TargetUnreachable", Message: "connection refused", Since: metav1.Now()}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, "/environments/web") {
			_ = json.NewEncoder(w).Encode(stored)
			return
		}
		handler(w, r)
	}))
	t.Cleanup(server.Close)
	return &Target{Client: For(&rest.Config{Host: server.URL}, ""), Env: e, Tenant: "acme"}, stored
}

func respond(body string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, body) }
}

func TestARefusedTokenNamesTheOutage(t *testing.T) {
	target, _ := inOutage(t, respond(`{"metadata": {"name": "q"}, "status": {"refusal": "Get \"https://office.test\": connection refused"}}`))
	_, err := target.RequestToken(t.Context(), runtimev1.AccessRequestSpec{Type: runtimev1.AccessToken})
	if err == nil || !strings.HasPrefix(err.Error(), outageMessage) || strings.Contains(err.Error(), "https://") {
		t.Errorf("the error is %v", err)
	}
}

func TestACloneInAnOutageNamesTheNewestBackupAndDoesNotUseIt(t *testing.T) {
	target, stored := inOutage(t, func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("the clone has sent %s %s", r.Method, r.URL.Path)
		}
		respond(`{"items": [{"metadata": {"name": "nightly", "creationTimestamp": "2026-01-01T00:00:00Z"},
			"status": {"environments": [{"name": "web", "phase": "Complete", "bundle": "b"}]}}]}`)(w, r)
	})
	_, err := target.Client.Clone(t.Context(), stored, "copy", CloneOptions{})
	if err == nil || !strings.HasPrefix(err.Error(), outageMessage) || !strings.Contains(err.Error(), "ago) instead: kubectl steading clone acme/web COPY --from nightly") {
		t.Errorf("the error is %v", err)
	}
}

func TestAFollowedLogResumesAfterAnOutage(t *testing.T) {
	const first, second = "2027-01-01T00:00:01Z one\n", "2027-01-01T00:00:02Z two\n"
	var streams atomic.Int32
	target, _ := inOutage(t, func(w http.ResponseWriter, _ *http.Request) {
		switch streams.Add(1) {
		case 1:
			w.Header().Set("Content-Length", "1000") // The stream ends early.
			_, _ = io.WriteString(w, first)
		case 2:
			w.WriteHeader(http.StatusBadGateway)
		default:
			_, _ = io.WriteString(w, first+second)
		}
	})
	var out, progress strings.Builder
	target.Progress = &progress
	target.Login = func(context.Context) (*Client, error) { return target.Client, nil }
	err := target.followPodLog(t.Context(), &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Namespace: "acme-web", Name: "p"}}, "c", LogOptions{}, &out)
	if err != nil || out.String() != "one\ntwo\n" || strings.Count(progress.String(), outageMessage) != 1 {
		t.Errorf("the error is %v, the log is %q, and the messages are %q", err, out.String(), progress.String())
	}
}
