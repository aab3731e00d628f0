package receiver

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/url"
	"time"
)

// beatTimeout limits one heartbeat.
const beatTimeout = 20 * time.Second

// A Monitor is the destination of heartbeats.
type Monitor struct{ url *url.URL }

// ParseMonitor returns the Monitor for a URL.
func ParseMonitor(text string) (Monitor, error) {
	u, err := url.Parse(text)
	if err != nil || !isWebhook(u) || u.Hostname() == "" {
		return Monitor{}, errors.New("it is not an http or https URL: write it as https://HOST/PATH")
	}
	return Monitor{url: u}, nil
}

// ID returns a digest that identifies the URL without disclosing it.
func (m Monitor) ID() string { return Receiver(m).ID() }

// Beat sends one heartbeat. It returns a [*DeliveryError] unless the monitor has recorded the heartbeat.
func (m Monitor) Beat(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, beatTimeout)
	defer cancel()
	body, err := request(ctx, http.MethodGet, m.url, nil)
	if err != nil {
		return err
	}
	// For an unknown check, Healthchecks.io returns the status 200 with this text, and Uptime Kuma returns "ok": false.
	if ok := okField(body); bytes.HasPrefix(body, []byte("OK (not found)")) || ok != nil && !*ok {
		return &DeliveryError{cause: "the monitor has no active check with that URL"}
	}
	return nil
}
