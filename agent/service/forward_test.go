package service

import (
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"
)

func TestForwardConnectsALocalPortToAnAddress(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "bucket") }))
	defer server.Close()
	unused := httptest.NewServer(nil)
	unused.Close()
	_, port, err := net.SplitHostPort(unused.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	exited := make(chan error, 1)
	go func() { exited <- Forward(ctx, port, server.Listener.Addr().String()) }()

	for {
		response, err := server.Client().Get(unused.URL)
		if err == nil {
			body, err := io.ReadAll(response.Body)
			_ = response.Body.Close()
			if string(body) != "bucket" {
				t.Errorf("got %q and the error %v, want the server's response", body, err)
			}
			return
		}
		select {
		case cause := <-exited:
			t.Fatalf("Forward returned %v, and the last request failed with %v", cause, err)
		case <-time.After(10 * time.Millisecond):
		}
	}
}
