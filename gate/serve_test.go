package gate

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/grpc/test/bufconn"
)

func TestHealthCheckUsesThePodIP(t *testing.T) {
	for address, want := range map[string]int{
		"http://10.0.0.7/": http.StatusOK, "http://10.0.0.7:8080/": http.StatusOK, "http://[fd00::7]/": http.StatusOK,
		"http://10.0.0.7/other": http.StatusNotFound, "http://web.example.com/": http.StatusNotFound,
	} {
		w := httptest.NewRecorder()
		withHealthCheck(t.Context(), http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(http.MethodGet, address, nil))
		if w.Code != want || w.Header().Get("Connection") != "" {
			t.Errorf("%s: got %d with %v, want %d", address, w.Code, w.Header(), want)
		}
	}
}

func TestShutdownDisablesKeepAlive(t *testing.T) {
	ctx, end := context.WithCancel(t.Context())
	end()
	w := httptest.NewRecorder()
	withHealthCheck(ctx, http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://web.example.com/", nil))
	if got := w.Header().Get("Connection"); got != "close" {
		t.Errorf("Connection is %q", got)
	}
}

func TestShutdownAcceptsLateConnections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const late, drain = 10 * time.Second, 25 * time.Second
		ctx, end := context.WithCancel(t.Context())
		end()
		l, ended, began := bufconn.Listen(1), make(chan error), time.Now()
		go func() { ended <- serve(ctx, l, http.NotFoundHandler(), drain, slog.Default()) }()
		time.Sleep(late)
		if c, err := l.DialContext(t.Context()); err != nil {
			t.Errorf("%s after the end: %v", late, err)
		} else {
			_ = c.Close()
		}
		if err := <-ended; err != nil || time.Since(began) >= drain {
			t.Errorf("ended after %s with %v, want no wait for the drain without a request", time.Since(began), err)
		}
	})
}
