package providermain

import (
	"context"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"github.com/crossplane/crossplane-runtime/v2/pkg/logging"
)

// Health serves /healthz and /readyz from the start of the process. The controller-runtime manager cannot do that, because creating the
// manager needs the API server. Without Health, the kubelet would restart a provider that waits during an API server outage. The restart
// backoff would then delay the provider's recovery by minutes.
type Health struct {
	ready  atomic.Bool
	server *http.Server
}

// ServeHealth listens on host:port until Close. The address "0" disables it.
func ServeHealth(ctx context.Context, address string, l logging.Logger) (*Health, error) {
	h := &Health{server: &http.Server{ReadHeaderTimeout: 5 * time.Second}}
	if address == "0" {
		return h, nil
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte("ok\n")) })
	mux.HandleFunc("GET /readyz", func(w http.ResponseWriter, _ *http.Request) {
		if !h.ready.Load() {
			http.Error(w, "waiting for the API server to serve the provider's kinds", http.StatusServiceUnavailable)
			return
		}
		_, _ = w.Write([]byte("ok\n"))
	})
	h.server.Handler = mux
	lis, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, errors.Wrapf(err, "cannot serve health probes at %s: set --health-address to an unused address", address)
	}
	go func() {
		if err := h.server.Serve(lis); !errors.Is(err, http.ErrServerClosed) {
			l.Info("The health probe server has stopped", "error", err)
		}
	}()
	return h, nil
}

// Ready causes /readyz to succeed.
func (h *Health) Ready() { h.ready.Store(true) }

// Close stops the server.
func (h *Health) Close() { _ = h.server.Close() }
