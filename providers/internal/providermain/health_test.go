package providermain

import (
	"context"
	"io"
	"net"
	"net/http"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// TestLiveButNotReadyWhileTheAPIServerIsUnavailable checks that a provider that waits for the API server is live but not ready.
func TestLiveButNotReadyWhileTheAPIServerIsUnavailable(t *testing.T) {
	away, health := freeAddress(t), freeAddress(t)
	config := filepath.Join(t.TempDir(), "kubeconfig")
	err := clientcmd.WriteToFile(api.Config{
		Clusters:       map[string]*api.Cluster{"away": {Server: "https://" + away}},
		Contexts:       map[string]*api.Context{"away": {Cluster: "away"}},
		CurrentContext: "away",
	}, config)
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("KUBECONFIG", config)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	p := Provider{Name: "provider-test", GroupVersion: steading.GroupVersion}
	ended := make(chan error, 1)
	go func() { ended <- p.Run(ctx, Flags{HealthAddress: health}, logging.NewNopLogger()) }()

	for path, want := range map[string]int{"/healthz": http.StatusOK, "/readyz": http.StatusServiceUnavailable} {
		if have := answerOf(t, "http://"+health+path); have != want {
			t.Errorf("%s answers %d, want %d", path, have, want)
		}
	}
	select {
	case err := <-ended:
		t.Fatalf("it did not wait: %v", err)
	default:
	}
	cancel()
	if err := <-ended; err == nil || !strings.Contains(err.Error(), "gave up waiting") {
		t.Errorf("it ended with %v", err)
	}
}

// TestReadiness checks that /readyz succeeds once the provider is ready.
func TestReadiness(t *testing.T) {
	address := freeAddress(t)
	h, err := ServeHealth(t.Context(), address, logging.NewNopLogger())
	if err != nil {
		t.Fatal(err)
	}
	defer h.Close()
	url := "http://" + address + "/readyz"
	if have := answerOf(t, url); have != http.StatusServiceUnavailable {
		t.Errorf("before it is ready it answers %d", have)
	}
	h.Ready()
	if have := answerOf(t, url); have != http.StatusOK {
		t.Errorf("when it is ready it answers %d", have)
	}
}

// freeAddress returns a host and port that nothing listens on.
func freeAddress(t *testing.T) string {
	t.Helper()
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close() //nolint:errcheck // The listener was only used to find a free port.
	return l.Addr().String()
}

// answerOf waits until a URL responds, and returns the status code.
func answerOf(t *testing.T, url string) int {
	t.Helper()
	for end := time.Now().Add(10 * time.Second); ; time.Sleep(10 * time.Millisecond) {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
		if err != nil {
			t.Fatal(err)
		}
		resp, err := http.DefaultClient.Do(req)
		if err == nil {
			_, _ = io.Copy(io.Discard, resp.Body)
			_ = resp.Body.Close()
			return resp.StatusCode
		}
		if time.Now().After(end) {
			t.Fatalf("nobody answers: %v", err)
		}
	}
}
