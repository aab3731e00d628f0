package proxy

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"testing"

	"github.com/coder/websocket"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/health"
	healthv1 "google.golang.org/grpc/health/grpc_health_v1"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"github.com/steading-dev/steading/gate/route"
)

func echoMessages(out http.ResponseWriter, r *http.Request) {
	if c, err := websocket.Accept(out, r, nil); err == nil {
		conn := websocket.NetConn(r.Context(), c, websocket.MessageText)
		_, _ = io.Copy(conn, conn)
	}
}

// dialWebSocket returns a function that sends a message and waits for its echo.
func (w *world) dialWebSocket() func() error {
	w.Helper()
	c, _, err := websocket.Dial(w.Context(), "ws://"+w.address, &websocket.DialOptions{ //nolint:bodyclose // Dial closes the body.
		Host: web, HTTPHeader: w.request(http.MethodGet, web, "/", nil, w.cookie(), []string{"Origin", "https://" + web}).Header,
	})
	if err != nil {
		w.Fatal(err)
	}
	w.Cleanup(func() { _ = c.CloseNow() })
	return func() error {
		err := c.Write(w.Context(), websocket.MessageText, []byte("hello"))
		if err == nil {
			_, _, err = c.Read(w.Context())
		}
		return err
	}
}

func (w *world) changeRoutes() {
	w.gate.Remove("globex-dev")
	w.set(func(r *route.Route) { r.Hosts, r.Message, r.Owners.Groups = []route.Host{{Name: web}}, "changed", nil })
}

func TestWebSocketSurvivesRouteChangesButNotRevocation(t *testing.T) {
	w := newWorld(t, echoMessages, 0)
	echo, cookie := w.dialWebSocket(), w.cookie()
	w.changeRoutes()
	for range 10 {
		if err := echo(); err != nil {
			t.Fatal(err)
		}
	}
	w.set(func(r *route.Route) { r.Owners.Users = nil })
	w.get(web, "/", cookie).want(http.StatusForbidden, "has no access")
	w.eventually("the WebSocket ends", func() bool { return echo() != nil })
}

func TestARestoreClosesEveryHost(t *testing.T) {
	w := newWorld(t, echoMessages, 0)
	echo := w.dialWebSocket()
	w.requests.Store(0)
	w.set(func(r *route.Route) { r.Restore, r.State = "first", route.Asleep })
	for _, host := range []string{web, api} {
		w.get(host, "/", w.token()).want(http.StatusServiceUnavailable, "restore")
		w.get(host, "/", browser).want(http.StatusServiceUnavailable, "restore")
	}
	w.eventually("the gate confirms, and the WebSocket ends", func() bool { return w.writes(route.AnnotationHeld) == 1 && echo() != nil })
	w.wantUntouched()
	w.set(func(*route.Route) {})
	if err := w.dialWebSocket()(); err != nil {
		t.Error(err)
	}
}

// Each line comes back as an event before the next is sent, so a buffer in either direction would block the test.
func TestUploadsAndEventsAreNotBuffered(t *testing.T) {
	w := newWorld(t, func(out http.ResponseWriter, r *http.Request) {
		c := http.NewResponseController(out)
		_ = c.EnableFullDuplex()
		out.Header().Set("Content-Type", "text/event-stream")
		_ = c.Flush()
		for lines := bufio.NewScanner(r.Body); lines.Scan(); _ = c.Flush() {
			_, _ = fmt.Fprintf(out, "data: %s\n", lines.Text())
		}
	}, 0)
	body, upload := io.Pipe()
	defer func() { _ = upload.Close() }()
	res, err := (&http.Transport{}).RoundTrip(w.request(http.MethodPost, web, "/", body, w.token()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = res.Body.Close() }()
	events := bufio.NewReader(res.Body)
	for i := range 3 {
		_, _ = fmt.Fprintln(upload, i)
		if line, err := events.ReadString('\n'); line != fmt.Sprintln("data:", i) {
			t.Fatalf("event %d is %q: %v", i, line, err)
		}
		w.changeRoutes()
	}
}

func TestGRPCPassesWithStreamsAndStatus(t *testing.T) {
	w := newWorld(t, nil, 0)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server, state := grpc.NewServer(), health.NewServer()
	healthv1.RegisterHealthServer(server, state)
	go func() { _ = server.Serve(l) }()
	defer server.Stop()
	w.set(func(r *route.Route) { r.Hosts[0].Backends = []string{l.Addr().String()} })

	conn, err := grpc.NewClient("passthrough:///"+w.address, grpc.WithAuthority(web), grpc.WithTransportCredentials(insecure.NewCredentials()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = conn.Close() }()
	client, ctx := healthv1.NewHealthClient(conn), metadata.AppendToOutgoingContext(t.Context(), w.token()...)
	_, anonymous := client.Check(t.Context(), &healthv1.HealthCheckRequest{})
	_, unknown := client.Check(ctx, &healthv1.HealthCheckRequest{Service: "unknown"})
	_, known := client.Check(ctx, &healthv1.HealthCheckRequest{})
	if status.Code(anonymous) != codes.Unauthenticated || status.Code(unknown) != codes.NotFound || known != nil {
		t.Errorf("without a token: %v; an unknown service: %v; a known one: %v", anonymous, unknown, known)
	}
	stream, err := client.Watch(ctx, &healthv1.HealthCheckRequest{})
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []healthv1.HealthCheckResponse_ServingStatus{healthv1.HealthCheckResponse_SERVING, healthv1.HealthCheckResponse_NOT_SERVING} {
		state.SetServingStatus("", want)
		if have, err := stream.Recv(); have.GetStatus() != want {
			t.Fatalf("the stream has %v, want %v: %v", have, want, err)
		}
		w.changeRoutes()
	}
}
