package proxy

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus/testutil"

	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/local"
)

// closedPort returns an address that refuses connections until the test listens on it.
func closedPort(t *testing.T) string {
	t.Helper()
	port, release, err := local.ReservePort()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(release)
	return fmt.Sprint("127.0.0.1:", port)
}

func TestConcurrentRequestsTriggerOneStartAndAreForwardedOnce(t *testing.T) {
	const requests = 200
	w := newWorld(t, nil, time.Hour)
	w.set(func(r *route.Route) { r.State = route.Asleep })
	var clients sync.WaitGroup
	began, token := time.Now(), w.token()
	for i := range requests {
		r := w.request(http.MethodPost, web, "/", strings.NewReader(strconv.Itoa(i)), token)
		clients.Go(func() { w.do(r).want(http.StatusOK, fmt.Sprintf("got %d.", i)) })
	}
	w.eventually("all wait for a start", func() bool { return w.gate.held.Load() == requests && w.writes(route.AnnotationWake) > 0 })

	// Simulate a pod that has an IP address before its app listens.
	late := closedPort(t)
	w.set(func(r *route.Route) { r.State, r.Hosts[0].Backends = route.Starting, []string{late} })
	if asked, most := w.writes(route.AnnotationWake), 1+int(time.Since(began)/startRequestInterval); asked > most {
		t.Errorf("a start was asked for %d times, want at most %d", asked, most)
	}
	w.get(web, "/", token, browser).want(http.StatusServiceUnavailable, "dev is starting")
	l, err := net.Listen("tcp", late)
	if err != nil {
		t.Fatal(err)
	}
	var seen sync.Map
	serve(t, l, http.HandlerFunc(func(out http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if _, twice := seen.LoadOrStore(string(body), true); twice {
			t.Errorf("request %s came twice", body)
		}
		_, _ = fmt.Fprintf(out, "got %s.", body)
	}))
	clients.Wait()
}

func TestARequestThatTheAppDroppedIsNotSentAgain(t *testing.T) {
	w := newWorld(t, func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }, 0)
	w.set(func(r *route.Route) { r.Hosts[0].Backends = []string{closedPort(t), w.backend, w.backend} })
	w.do(w.request(http.MethodPost, web, "/", strings.NewReader("pay"), w.token())).want(http.StatusBadGateway, "may have received")
	if n := w.requests.Load(); n != 1 {
		t.Errorf("the app got it %d times", n)
	}
}

func TestHeldRequestsFailWithTheCause(t *testing.T) {
	w := newWorld(t, nil, 50*time.Millisecond)
	_, port, _ := net.SplitHostPort(w.backend)
	w.set(func(r *route.Route) { r.Hosts[0].Backends = []string{"localhost:" + port} }) // The gate does not resolve hostnames.
	w.get(web, "/", w.token()).want(http.StatusServiceUnavailable, "not ready yet")
	w.get(web, "/", w.token(), browser).want(http.StatusServiceUnavailable, "listen on 0.0.0.0")
	w.set(func(r *route.Route) {
		r.Hosts[0].Backends, r.Message = []string{"localhost:" + port}, "A container keeps crashing."
	})
	w.get(web, "/", w.token(), browser).want(http.StatusServiceUnavailable, "A container keeps crashing.")
	w.get(web, "/", w.token(), browser).want(http.StatusServiceUnavailable, "kubectl steading why")
	w.set(func(r *route.Route) { r.State, r.Message = route.Stopped, "it has expired" })
	w.get(web, "/", w.token()).want(http.StatusServiceUnavailable, "it has expired")
	w.wantUntouched()
	w.set(func(r *route.Route) { r.State, r.Message = route.Blocked, "the quota is <b>full" })
	w.get(web, "/", w.token()).want(http.StatusServiceUnavailable, "the quota is <b>full")
	w.get(web, "/", w.token(), browser).want(http.StatusServiceUnavailable, "the quota is &lt;b&gt;full")
	for reason, remedy := range map[string]string{
		"WaitingForRoom": "another environment of its tenant stops", "ContainerCrashing": "may need a change", "": "keeps trying",
	} {
		w.set(func(r *route.Route) { r.State, r.Reason = route.Blocked, reason })
		w.get(web, "/", w.token(), browser).want(http.StatusServiceUnavailable, remedy)
	}
}

func TestTooManyHeldRequestsAreRefusedAtOnce(t *testing.T) {
	w := newWorld(t, nil, time.Hour)
	w.set(func(r *route.Route) { r.State = route.Starting; r.Hosts[0].Backends = nil })
	var clients sync.WaitGroup
	token := w.token()
	for range maxHeldEach {
		r := w.request(http.MethodGet, web, "/", nil, token)
		clients.Go(func() { w.do(r).want(http.StatusNotFound, "") })
	}
	w.eventually("all wait", func() bool { return w.gate.held.Load() == maxHeldEach })
	w.get(web, "/", token).want(http.StatusServiceUnavailable, "Too many")
	w.wantMetric("held", w.gate.metrics.held, maxHeldEach)
	w.wantMetric("overflows", w.gate.metrics.overflows, 1)
	w.gate.Remove("acme-dev")
	clients.Wait()
	w.eventually("none waits", func() bool { return w.gate.held.Load() == 0 })
	w.wantMetric("held", w.gate.metrics.held, 0)
}

func TestWaitingPageReceivesProgress(t *testing.T) {
	w := newWorld(t, nil, 0)
	w.mu.Lock()
	w.broken = 1
	w.mu.Unlock()
	w.set(func(r *route.Route) { r.State = route.Asleep })
	_, watch, _ := strings.Cut(w.get(web, "/", w.token(), browser).body, `data-watch="`)
	watch, _, _ = strings.Cut(watch, `"`)
	if !strings.HasPrefix(watch, httpproto.WaitPath) {
		t.Fatalf("the page watches %q", watch)
	}
	w.eventually("a start is asked for, though the first write fails", func() bool { return w.writes(route.AnnotationWake) > 0 })
	w.wantMetric("failed writes", w.gate.metrics.failedWrites, 1)
	w.eventually("the wake is counted", func() bool { return testutil.ToFloat64(w.gate.metrics.wakes) > 0 })
	news, r := make(chan answer), w.request(http.MethodGet, web, watch, nil, w.token())
	go func() { news <- w.do(r) }()
	w.eventually("the page waits", func() bool { return w.gate.held.Load() == 1 })
	w.set(func(r *route.Route) { r.State = route.Starting })
	(<-news).want(http.StatusOK, "")
}

func TestActivityIsReportedAtMostOncePerPeriod(t *testing.T) {
	e, now := newEnvironment("acme-dev"), time.Now()
	e.replace(route.Route{State: route.Running, ReportSeconds: 60})
	want := func(at time.Duration, reported bool) {
		t.Helper()
		if due := e.due(now.Add(at), "a"); (due[route.AnnotationUsed] != "") != reported {
			t.Errorf("after %s, %v is due", at, due)
		}
		e.writing = false
	}
	want(0, false)
	_, leave := e.enter(t.Context(), &visit{})
	want(0, true)
	want(59*time.Second, false)
	want(time.Minute, true) // The request is still open.
	leave()
	_, leave = e.enter(t.Context(), &visit{})
	leave()
	want(61*time.Second, false)
	want(2*time.Minute, true)
	want(time.Hour, false)
}

func TestTheGateClosesItsIdleConnections(t *testing.T) {
	w := newWorld(t, nil, 0)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	closed := make(chan struct{})
	s := &http.Server{Handler: http.NotFoundHandler(), ConnState: func(_ net.Conn, s http.ConnState) {
		if s == http.StateClosed {
			close(closed)
		}
	}}
	go func() { _ = s.Serve(l) }()
	defer func() { _ = s.Close() }()
	w.set(func(r *route.Route) { r.Hosts[0].Backends, r.ReportSeconds = []string{l.Addr().String()}, 1 })
	w.get(web, "/", w.token()).want(http.StatusNotFound, "404 page")
	<-closed
	w.eventually("the request is reported", func() bool { return w.writes(route.AnnotationUsed) > 0 })
}
