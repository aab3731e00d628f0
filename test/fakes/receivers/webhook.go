// Package receivers provides a webhook, a mail server and chat services that record the notifications that they receive.
package receivers

import (
	"encoding/json"
	"net"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"
)

// A Webhook accepts messages as the incoming webhook of a chat service does, and counts GET requests as heartbeats.
type Webhook struct {
	// URL is the server's base URL. Every path is accepted.
	URL string

	mu         sync.Mutex
	failing    bool
	messages   []string
	heartbeats int
	refusals   int
}

// NewWebhook starts a webhook on an IP address of this machine, until the test ends.
func NewWebhook(t *testing.T, ip string) *Webhook {
	t.Helper()
	w := &Webhook{}
	server := &httptest.Server{Listener: listen(t, ip), Config: &http.Server{Handler: http.HandlerFunc(w.serve)}} //nolint:gosec // A test server needs no timeouts.
	server.Start()
	t.Cleanup(server.Close)
	w.URL = server.URL
	return w
}

func listen(t *testing.T, ip string) net.Listener {
	t.Helper()
	l, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", net.JoinHostPort(ip, "0"))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func (w *Webhook) serve(response http.ResponseWriter, request *http.Request) {
	w.mu.Lock()
	defer w.mu.Unlock()
	var body struct {
		Text string `json:"text"`
	}
	switch {
	case w.failing:
		w.refusals++
		http.Error(response, "cannot serve "+request.URL.String(), http.StatusServiceUnavailable) // Many servers quote the URL.
	case request.Method == http.MethodGet:
		w.heartbeats++
	case request.Header.Get("Content-Type") != "application/json", json.NewDecoder(request.Body).Decode(&body) != nil, body.Text == "":
		http.Error(response, "invalid_payload", http.StatusBadRequest)
	default:
		w.messages = append(w.messages, body.Text)
	}
}

// Fail sets whether the webhook responds to every request with an error.
func (w *Webhook) Fail(failing bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.failing = failing
}

// Messages returns the accepted messages, oldest first.
func (w *Webhook) Messages() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.messages)
}

// Heartbeats returns the number of accepted GET requests.
func (w *Webhook) Heartbeats() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.heartbeats
}

// Refusals returns the number of requests that arrived while the webhook was failing.
func (w *Webhook) Refusals() int {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.refusals
}
