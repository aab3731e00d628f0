package main

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/gate/ticket"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/bench/figures"
)

const (
	gateConnections = 32
	// gateTurns is how many times the two routes alternate under load.
	gateTurns = 5
)

type gateOptions struct {
	Hosts    int           `name:"gate-hosts" default:"1000" help:"How many hosts the gate has."`
	Requests int           `name:"gate-requests" default:"5000" help:"How many requests are sent one at a time, with and without the gate."`
	Load     time.Duration `name:"gate-load" default:"15s" help:"How long each route is under load."`
	Wakes    int           `name:"gate-wakes" default:"5" help:"How often an environment is woken and started on the real node. Zero skips that."`
}

const traefikRoutes = `http:
  routers:
    direct: {rule: "Host(` + "`direct.localhost`" + `)", service: direct}
    gated: {rule: "Host(` + "`%s`" + `)", service: gated}
  services:
    direct: {loadBalancer: {servers: [{url: "%s"}]}}
    gated: {loadBalancer: {servers: [{url: "http://%s"}]}}
`

func gatedHost(i int) string { return fmt.Sprintf("web.bench-e%d.localhost", i) }

// A gateBench runs Traefik, the auth proxy (gate) and an application, on a control plane that has only the gate's routes.
type gateBench struct {
	plane         *local.Plane
	key           ed25519.PrivateKey
	traefik, gate string
	transport     *http.Transport
}

func (o gateOptions) measure(ctx context.Context) (*figures.Gate, error) {
	if o.Hosts < 1 || o.Requests < 1 || o.Load < time.Second {
		return nil, errors.New("cannot measure the gate: give at least one host, one request and a second of load")
	}
	g := &figures.Gate{Hosts: o.Hosts, Requests: o.Requests, Connections: gateConnections}
	g.Date, g.Versions = time.Now().UTC().Format(time.DateOnly), map[string]string{"Go": runtime.Version()}
	var err error
	if g.Machine, err = machine(); err == nil {
		err = o.measureRequests(ctx, g)
	}
	if err == nil && o.Wakes > 0 {
		err = o.measureWakes(ctx, g)
	}
	g.Machine.LoadAtEnd = loadAverage()
	return g, err
}

func (o gateOptions) measureRequests(ctx context.Context, g *figures.Gate) error {
	plane, err := local.Start(ctx, local.Options{Name: "gate", Progress: func(line string) { say("%s", line) }})
	if err != nil {
		return err
	}
	defer plane.Stop() //nolint:errcheck // Anything still running exits with this process.
	body := make([]byte, 1<<10)
	app := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(body) }))
	defer app.Close()
	b := &gateBench{plane: plane, key: ed25519.NewKeyFromSeed(make([]byte, ed25519.SeedSize)), transport: &http.Transport{MaxIdleConnsPerHost: gateConnections}}
	if err := b.writeRoutes(ctx, o.Hosts, app.Listener.Addr().String()); err != nil {
		return err
	}
	if err := b.start(ctx, app.URL); err != nil {
		return err
	}
	say("visiting %d hosts", o.Hosts)
	var gated func(context.Context) error
	for i := o.Hosts - 1; i >= 0; i-- {
		cookie, err := b.signIn(ctx, i)
		if err != nil {
			return err
		}
		if err := b.request(b.gate, gatedHost(i), cookie)(ctx); err != nil {
			return err
		}
		gated = b.request(b.traefik, gatedHost(i), cookie)
	}
	direct := b.request(b.traefik, "direct.localhost", "")
	if g.Request, err = inTurns(ctx, o.Requests, gated, direct); err != nil {
		return err
	}
	say("under load")
	for range gateTurns {
		with, err := underLoad(ctx, o.Load/gateTurns, gated)
		without, err2 := underLoad(ctx, o.Load/gateTurns, direct)
		if err != nil || err2 != nil {
			return errors.Join(err, err2)
		}
		g.Gated, g.Direct = g.Gated+with/gateTurns, g.Direct+without/gateTurns
	}
	status, err := os.ReadFile(fmt.Sprintf("/proc/%d/status", plane.Supervisor.Pid("gate")))
	if err != nil {
		return err
	}
	peak, err := kibibytes(status, "VmHWM")
	g.MiB = peak / (1 << 20)
	return err
}

func (b *gateBench) writeRoutes(ctx context.Context, hosts int, app string) error {
	c := b.plane.Client()
	if err := c.Create(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: names.GateNamespace}}); err != nil {
		return err
	}
	for i := range hosts {
		text, err := json.Marshal(route.Route{
			Tenant: "bench", Environment: fmt.Sprint("e", i), UID: gatedHost(i), Hosts: []route.Host{{Name: gatedHost(i), Backends: []string{app}}},
			Access: route.AccessOwners, Owners: route.Subjects{Users: []string{"jane"}}, PublicKey: ed25519.PublicKey(b.key[ed25519.SeedSize:]),
			State: route.Running,
		})
		if err != nil {
			return err
		}
		if err := c.Create(ctx, &corev1.ConfigMap{
			ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: fmt.Sprint("bench-e", i), Labels: map[string]string{names.LabelGateRoute: "true"}},
			Data:       map[string]string{route.Field: string(text)},
		}); err != nil {
			return err
		}
	}
	return c.Create(ctx, &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: names.GateCookieKey}, Data: map[string][]byte{names.KeyField: b.key.Seed()},
	})
}

func (b *gateBench) start(ctx context.Context, app string) error {
	var health string
	for _, address := range []*string{&b.gate, &b.traefik, &health} {
		port, err := b.plane.ReservePort()
		if err != nil {
			return err
		}
		*address = fmt.Sprint("127.0.0.1:", port)
	}
	program, err := build.Options{}.Binary(ctx, "github.com/steading-dev/steading/package/images/gate")
	if err != nil {
		return err
	}
	tools, err := local.BuildTools(ctx, func(line string) { say("%s", line) }, local.Traefik)
	if err != nil {
		return err
	}
	path, routes := filepath.Join(b.plane.Dir(), "gate"), filepath.Join(b.plane.Dir(), "traefik.yaml")
	if err := errors.Join(
		os.WriteFile(path, program, 0o700), //nolint:gosec // The binary must be executable.
		os.WriteFile(routes, fmt.Appendf(nil, traefikRoutes, gatedHost(0), app, b.gate), 0o600),
	); err != nil {
		return err
	}
	return errors.Join(
		b.plane.Supervisor.Start(ctx, local.Component{
			Name: "gate", Path: path, Args: []string{"proxy", "--listen=" + b.gate, "--health=" + health, "--kubeconfig=" + b.plane.Kubeconfig()},
			Ready: func(ctx context.Context) error {
				_, err := b.send(ctx, "http://"+health+"/readyz", "", "", http.StatusOK)
				return err
			},
		}),
		b.plane.Supervisor.Start(ctx, local.Component{
			Name: "traefik", Path: tools.Path(local.Traefik), Ready: b.request(b.traefik, "direct.localhost", ""),
			Args: []string{
				"--entrypoints.web.address=" + b.traefik, "--providers.file.filename=" + routes,
				"--global.checknewversion=false", "--global.sendanonymoususage=false",
			},
		}),
	)
}

// signIn redeems a ticket like one from the login service, and returns the session's cookie.
func (b *gateBench) signIn(ctx context.Context, i int) (string, error) {
	later := time.Now().Add(time.Hour).Unix()
	signed, err := (&ticket.Pass{
		Visitor: ticket.Visitor{User: "jane"}, Kind: ticket.Ticket, Environment: gatedHost(i), Host: gatedHost(i),
		ID: gatedHost(i), Browser: ticket.Digest("bench"), Expires: later, SessionEnds: later,
	}).Sign(b.key)
	if err != nil {
		return "", err
	}
	link, browser := httpproto.Link(&url.URL{Scheme: "http", Host: b.gate}, signed), httpproto.Cookies{Plain: true}.Name("browser")+"=bench"
	header, err := b.send(ctx, link, gatedHost(i), browser, http.StatusSeeOther)
	cookie, _, _ := strings.Cut(header.Get("Set-Cookie"), ";")
	return cookie, err
}

func (b *gateBench) request(address, host, cookie string) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := b.send(ctx, "http://"+address+"/", host, cookie, http.StatusOK)
		return err
	}
}

func (b *gateBench) send(ctx context.Context, to, host, cookie string, want int) (http.Header, error) {
	r, err := http.NewRequestWithContext(ctx, http.MethodGet, to, nil)
	if err != nil {
		return nil, err
	}
	r.Host, r.Header["Cookie"] = host, []string{cookie}
	res, err := b.transport.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer res.Body.Close() //nolint:errcheck // A close error does not matter after reading.
	if _, err = io.Copy(io.Discard, res.Body); res.StatusCode != want {
		err = fmt.Errorf("%s answers %s for host %s", r.URL.Host, res.Status, host)
	}
	return res.Header, err
}

// inTurns times two operations, one after the other in each round.
func inTurns(ctx context.Context, rounds int, ours, other func(context.Context) error) (figures.Latency, error) {
	var took [2][]time.Duration
	for range rounds {
		for i, do := range []func(context.Context) error{ours, other} {
			began := time.Now()
			if err := do(ctx); err != nil {
				return figures.Latency{}, err
			}
			took[i] = append(took[i], time.Since(began))
		}
	}
	return figures.LatencyOf(0, took[0], took[1]), nil
}

// underLoad sends requests for the given duration, and returns the number of requests per second.
func underLoad(ctx context.Context, length time.Duration, request func(context.Context) error) (float64, error) {
	var done atomic.Int64
	clients, ctx := errgroup.WithContext(ctx)
	began := time.Now()
	for range gateConnections {
		clients.Go(func() error {
			for ; time.Since(began) < length; done.Add(1) {
				if err := request(ctx); err != nil {
					return err
				}
			}
			return nil
		})
	}
	err := clients.Wait()
	return float64(done.Load()) / time.Since(began).Seconds(), err
}
