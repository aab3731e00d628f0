// Package probe implements a container's readiness probe.
//
// The kubelet has a single period for a probe, but a check should run often until it first passes, and rarely afterwards. The kubelet
// therefore probes every second, and the agent delays its response. A separate startup probe would add two seconds to each start.
package probe

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"time"
)

// Command is the agent's command: agent probe PORT PATH, or agent probe [--database] -- COMMAND...
const Command = "probe"

// AddressVariable holds the pod's IP address. Ports are checked at that address, because other pods connect to it.
const AddressVariable = "STEADING_POD_IP"

// TimeoutVariable holds the timeout of one check in seconds. If it is unset, the timeout is ten seconds.
const TimeoutVariable = "STEADING_READY_TIMEOUT"

// CannotConnect is part of the error of a check that could not open a connection, whether the connection was refused or timed out. The
// installer reads it to verify that a network policy blocks a connection.
const CannotConnect = "dial tcp"

const (
	// Period is how often a check runs once it has passed.
	Period = 10 * time.Second

	defaultTimeout = 10 * time.Second
	// The pause between the first attempts grows from minPause to maxPause.
	minPause, maxPause = 50 * time.Millisecond, time.Second
)

// AnswerTimeout returns the longest that [Probe.Answer] can take with the given [Probe.Timeout], with a margin for a slow container.
func AnswerTimeout(check time.Duration) time.Duration {
	return Period + cmp.Or(check, defaultTimeout) + 10*time.Second
}

// A Check returns nil if the container is ready.
type Check func(context.Context) error

// A Probe runs a check on its own schedule, independent of the kubelet's period.
type Probe struct {
	Check Check
	// Pending, if set, reports whether the container's command has yet to start. The pause between attempts grows only after that.
	Pending func() bool
	// Timeout limits one run of the check. Default: ten seconds.
	Timeout time.Duration
	// Marker is the path of a file in this container. The file exists once the check has passed, and its modification time is the time of
	// the last check.
	Marker string
	// Now and Sleep are the clock.
	Now   func() time.Time
	Sleep func(time.Duration)
}

// Answer returns the result of the check. Until the check has passed once, Answer retries for a [Period] and returns as soon as the check
// passes. After that, it first waits until a Period has elapsed since the last check.
func (p Probe) Answer(ctx context.Context) error {
	last, err := os.Stat(p.Marker)
	if err != nil {
		return p.first(ctx)
	}
	p.Sleep(min(Period, last.ModTime().Add(Period).Sub(p.Now())))
	p.mark()
	return p.check(ctx)
}

func (p Probe) first(ctx context.Context) error {
	end := p.Now().Add(Period)
	for pause := minPause; ; pause = min(pause*5/4, maxPause) {
		err := p.check(ctx)
		if err == nil {
			p.mark()
		}
		if err == nil || !p.Now().Before(end) {
			return err
		}
		if p.Pending != nil && p.Pending() {
			pause = minPause
		}
		p.Sleep(pause)
	}
}

// startTimeout limits [Probe.AwaitStart]. It is half of the timeout of a startup probe.
const startTimeout = 5 * time.Second

// AwaitStart waits for a few seconds while the command is pending, so that a startup probe passes without waiting for the kubelet's period.
func (p Probe) AwaitStart() {
	for end := p.Now().Add(startTimeout); p.Pending() && p.Now().Before(end); {
		p.Sleep(minPause)
	}
}

func (p Probe) check(ctx context.Context) error {
	timeout := cmp.Or(p.Timeout, defaultTimeout)
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := p.Check(ctx)
	// If the connection itself times out, a faster check or a longer timeout would not help.
	if network, ok := errors.AsType[*net.OpError](err); ok && network.Op == "dial" {
		return err
	}
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return fmt.Errorf("the check did not finish within %s: make it faster, or raise ready.timeoutSeconds", timeout)
	}
	return err
}

// mark sets the marker file's modification time to now, and creates the file if needed. It ignores errors: without the marker, the check
// only runs more often.
func (p Probe) mark() {
	_ = os.WriteFile(p.Marker, nil, 0o600)
	_ = os.Chtimes(p.Marker, p.Now(), p.Now())
}

// Port checks that an address accepts a connection.
func Port(address string) Check {
	return func(ctx context.Context) error {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", address)
		if err != nil {
			return err
		}
		return conn.Close()
	}
}

// HTTP checks that a GET of the path returns a status from 200 to 399. Like the kubelet, it uses no proxy, follows redirects only on the
// same host, and sends the user agent kube-probe, which servers use to omit probes from their logs.
func HTTP(address, path string) Check {
	const maxRedirects = 10
	client := http.Client{
		Transport: &http.Transport{DisableKeepAlives: true},
		CheckRedirect: func(next *http.Request, via []*http.Request) error {
			switch {
			case next.URL.Hostname() != via[0].URL.Hostname(), next.URL.Scheme != "http":
				return http.ErrUseLastResponse
			case len(via) >= maxRedirects:
				return fmt.Errorf("stopped after %d redirects", maxRedirects)
			default:
				return nil
			}
		},
	}
	return func(ctx context.Context) error {
		request, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+address+path, nil)
		if err != nil {
			return err
		}
		request.Header.Set("User-Agent", "kube-probe/steading")
		request.Header.Set("Accept", "*/*")
		response, err := client.Do(request)
		if err != nil {
			return err
		}
		defer response.Body.Close()                        //nolint:errcheck // The body is only read.
		_, _ = io.CopyN(io.Discard, response.Body, 10<<10) // Read the body: servers log an unread response as an error.
		if response.StatusCode < http.StatusOK || response.StatusCode >= http.StatusBadRequest {
			return fmt.Errorf("GET %s returned %s", path, response.Status)
		}
		return nil
	}
}
