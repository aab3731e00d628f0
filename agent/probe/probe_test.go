package probe

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func TestACheckRunsOftenUntilItPassesAndSeldomAfterwards(t *testing.T) {
	start := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	now, runs := start, 0
	healthy := func() bool { return now.Sub(start) >= 13*time.Second && now.Sub(start) < 30*time.Second }
	p := Probe{
		Marker: filepath.Join(t.TempDir(), "passed"), Now: func() time.Time { return now }, Sleep: func(d time.Duration) { now = now.Add(d) },
		Check: func(context.Context) error {
			runs++
			if !healthy() {
				return errors.New("refused")
			}
			return nil
		},
	}
	if err := p.Answer(t.Context()); err == nil || now.Sub(start) > AnswerTimeout(0)-defaultTimeout {
		t.Fatalf("a server that is not up yet: %v after %s", err, now.Sub(start))
	}
	if err := p.Answer(t.Context()); err != nil || now.Sub(start) > 14*time.Second {
		t.Fatalf("a server that is up after 13 s: %v after %s", err, now.Sub(start))
	}
	for _, want := range []bool{true, false} {
		before := now
		runs = 0
		if err := p.Answer(t.Context()); (err == nil) != want || runs != 1 || now.Sub(before) != Period {
			t.Errorf("%d checks in %s gave %v, want one in %s that passes: %t", runs, now.Sub(before), err, Period, want)
		}
	}
}

func TestAProbePassesAsSoonAsADelayedCommandStarts(t *testing.T) {
	for _, delay := range []time.Duration{4300 * time.Millisecond, 8600 * time.Millisecond} {
		var elapsed time.Duration
		p := Probe{
			Marker: filepath.Join(t.TempDir(), "passed"), Pending: func() bool { return elapsed < delay },
			Now: func() time.Time { return time.Time{}.Add(elapsed) }, Sleep: func(d time.Duration) { elapsed += d },
			Check: func(context.Context) error {
				if elapsed < delay {
					return errors.New("the command has not started")
				}
				return nil
			},
		}
		if err := p.Answer(t.Context()); err != nil || elapsed > delay+minPause {
			t.Errorf("the readiness probe returned %v after %s, for a start after %s", err, elapsed, delay)
		}
		elapsed = 0
		if p.AwaitStart(); (elapsed - min(delay, startTimeout)).Abs() > minPause {
			t.Errorf("the startup probe waited %s, for a start after %s", elapsed, delay)
		}
	}
}

func TestACheckGetsItsTimeoutAndReportsExceedingIt(t *testing.T) {
	now := time.Now()
	p := Probe{Marker: filepath.Join(t.TempDir(), "passed"), Now: func() time.Time { return now }, Sleep: func(time.Duration) { now = now.Add(Period) }}
	p.Timeout = time.Millisecond
	p.Check = func(ctx context.Context) error {
		<-ctx.Done()
		return errors.New("signal: killed")
	}
	if err := p.Answer(t.Context()); err == nil || !strings.Contains(err.Error(), "did not finish within 1ms") {
		t.Errorf("a check that hangs gives %v", err)
	}
	p.Timeout = time.Hour
	p.Check = func(ctx context.Context) error {
		if deadline, _ := ctx.Deadline(); time.Until(deadline) < 30*time.Minute {
			return errors.New("the deadline is too early")
		}
		return nil
	}
	if err := p.Answer(t.Context()); err != nil {
		t.Error(err)
	}
}

func TestHTTPAndPortProbeResults(t *testing.T) {
	mux := http.NewServeMux()
	mux.HandleFunc("/ok", func(http.ResponseWriter, *http.Request) {})
	for from, to := range map[string]string{"/moved": "/ok", "/lost": "/nothing", "/login": "http://login.invalid/", "/circle": "/circle"} {
		mux.Handle(from, http.RedirectHandler(to, http.StatusFound))
	}
	server := httptest.NewServer(mux)
	address := server.Listener.Addr().String()
	for path, want := range map[string]bool{"/ok": true, "/ok?a=b": true, "/moved": true, "/login": true, "/lost": false, "/circle": false, "/nothing": false} {
		if err := HTTP(address, path)(t.Context()); (err == nil) != want {
			t.Errorf("GET %s: %v, want it to pass: %t", path, err, want)
		}
	}
	if err := Port(address)(t.Context()); err != nil {
		t.Errorf("an open port: %v", err)
	}
	server.Close()
	if Port(address)(t.Context()) == nil {
		t.Error("a closed port passes")
	}
}

// As reported in docker-library/rabbitmq#695, a check that runs too early can even break the server.
func TestADatabaseIsNotCheckedWhileItsEntrypointSeedsIt(t *testing.T) {
	for name, tc := range map[string]struct {
		inScript, want bool
		open           []int32
	}{
		"a temporary server":           {inScript: true},
		"RabbitMQ before its cookie":   {inScript: true, open: []int32{4369}},
		"a script that stays a parent": {inScript: true, open: []int32{4369, 25672}, want: true},
		"a server with only a socket":  {want: true},
	} {
		ran := false
		d := Database{InScript: func() bool { return tc.inScript }, Open: func() []int32 { return tc.open }}
		err := AfterSeeding(d, func(context.Context) error { ran = true; return nil })(t.Context())
		if ran != tc.want || (err == nil) != tc.want {
			t.Errorf("%s: the check ran: %t, and gave %v", name, ran, err)
		}
	}
}
