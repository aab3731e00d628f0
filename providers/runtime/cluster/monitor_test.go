package cluster

import (
	"context"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// quick holds short probe intervals for tests.
var quick = probeIntervals{first: 10 * time.Millisecond, most: 50 * time.Millisecond, blind: 20 * time.Millisecond, proof: time.Hour}

// within waits up to ten seconds for a condition.
func within(t *testing.T, what string, so func() bool) {
	t.Helper()
	for end := time.Now().Add(10 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if so() {
			return
		}
	}
	t.Fatalf("%s: not within 10s", what)
}

func TestAMonitorDetectsAnOutageAndTheRecovery(t *testing.T) {
	s := newAPIServer(t, nil)
	ls := newMonitors(quick)
	t.Cleanup(func() { ls.drop("acme-edge") })
	e := s.endpoint()
	ls.hold(t.Context(), "acme-edge", e)
	l := ls.get("acme-edge", e)
	within(t, "up", func() bool { return l.state().up() && s.watched() == 1 })
	if a := l.state().answer; a.version != "v1.35.4" {
		t.Errorf("answer %+v", a)
	}

	s.answerWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusServiceUnavailable) })
	s.cut()
	within(t, "down", func() bool { p := l.state().problem; return p != nil && p.Reason == steading.ReasonTargetUnreachable })
	if a := l.state().answer; a.version != "v1.35.4" {
		t.Errorf("the last version is forgotten: %+v", a)
	}

	s.mu.Lock()
	s.version = "v1.36.0"
	s.mu.Unlock()
	s.answerWith(nil)
	within(t, "up again, upgraded", func() bool { return l.state().up() && l.state().version == "v1.36.0" })
}

// The API server keeps serving an open watch after the credential is revoked, so the monitor must detect the revocation by probing.
func TestARevokedCredentialIsNoticed(t *testing.T) {
	often := quick
	often.proof = 20 * time.Millisecond
	for name, tc := range map[string]struct {
		pace    probeIntervals
		reprobe func(l *monitor)
	}{
		"InTime": {often, func(*monitor) {}},
		"AtOnce": {quick, (*monitor).reprobe},
		"Twice":  {quick, func(l *monitor) { l.reprobe(); l.reprobe() }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newAPIServer(t, nil)
			ls := newMonitors(tc.pace)
			t.Cleanup(func() { ls.drop("acme-edge") })
			ls.hold(t.Context(), "acme-edge", s.endpoint())
			l := ls.get("acme-edge", s.endpoint())
			within(t, "up", func() bool { return l.state().up() && s.watched() == 1 })
			s.answerWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) })
			tc.reprobe(l)
			within(t, "refused", func() bool { p := l.state().problem; return p != nil && p.Reason == steading.ReasonCredentialRefused })
			s.answerWith(nil)
			within(t, "up again", func() bool { return l.state().up() && s.watched() == 1 })
		})
	}
}

func TestAMonitorEnqueuesOnlyOnChanges(t *testing.T) {
	s := newAPIServer(t, nil)
	s.answerWith(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) })
	var woken, probes atomic.Int32
	l := &monitor{endpoint: s.endpoint(), pace: quick, enqueue: func() { woken.Add(1) }}
	s.answerWith(func(w http.ResponseWriter, _ *http.Request) { probes.Add(1); w.WriteHeader(http.StatusUnauthorized) })
	go l.run(t.Context())
	within(t, "several tries", func() bool { return probes.Load() > 3 })
	if n := woken.Load(); n != 1 {
		t.Errorf("woken %d times for one piece of news", n)
	}
}

func TestAMonitorWatchesTheAdmissionPolicies(t *testing.T) {
	s := newAPIServer(t, nil)
	ls := newMonitors(quick)
	t.Cleanup(func() { ls.drop("acme-edge") })
	ls.hold(t.Context(), "acme-edge", s.endpoint())
	within(t, "a watch", func() bool { return s.watched() == 1 })
	if !slices.Contains(s.paths(), "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies") {
		t.Errorf("asked %v", s.paths())
	}
}

func TestMonitorsAreKeptOnlyForEndpointsInUse(t *testing.T) {
	s := newAPIServer(t, nil)
	ls := newMonitors(quick)
	a, b := s.endpoint(), s.endpoint()
	b.Credential = Credential{token: "other"}
	ls.hold(t.Context(), "acme-edge", a, b, a)
	first := ls.get("acme-edge", a)
	if first == nil || ls.get("acme-edge", b) == nil || len(ls.byCluster["acme-edge"]) != 2 {
		t.Fatalf("lines %v", ls.byCluster)
	}
	within(t, "a watch", func() bool { return s.watched() == 1 })
	ls.hold(t.Context(), "acme-edge", a)
	if ls.get("acme-edge", a) != first || ls.byCluster["acme-edge"][b.key()] != nil {
		t.Error("the line that is kept was made anew, or the other was kept")
	}
	ls.drop("acme-edge")
	within(t, "no watch", func() bool { return s.watched() == 0 })
	if len(ls.byCluster) != 0 {
		t.Errorf("lines %v", ls.byCluster)
	}
}

func TestAReconcileDuringShutdownGetsAMonitor(t *testing.T) {
	ls, e := newMonitors(quick), Endpoint{Server: "https://edge.example"}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := ls.Start(ctx); err != nil {
		t.Fatal(err)
	}
	ls.add(ctx, "acme-edge", e)
	if s := ls.get("acme-edge", e).state(); s.tried {
		t.Errorf("got %+v, want nothing seen", s)
	}
}
