//go:build node

package page

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate"
	"github.com/steading-dev/steading/gate/httpproto"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/browser"
	"github.com/steading-dev/steading/test/harness/oidc"
)

// gated is a platform with an auth proxy (gate), a login service and an OIDC provider. Jane's group owns the tenant umbrella, and Joe owns
// the tenant hooli.
type gated struct {
	*browser.Browser
	tenant        *steading.Tenant
	preview, rush *steading.Environment
	jane          harness.PluginUser
	// replicas holds the host:port of two gate replicas. Browsers use the first.
	replicas [2]string
	// listening is true while the application accepts connections.
	listening atomic.Bool
	// served counts the app's requests by their URI.
	mu     sync.Mutex
	served map[string]int
}

// testSignIn uses one browser tab, so its subtests run in order.
func testSignIn(t *testing.T) {
	g := newGated(t)
	t.Run("AnotherTenantsOwnerIsRefusedAndWakesNothing", g.stranger)
	t.Run("ALinkLeadsThroughLoginAndWaitingToItsPath", g.link)
	if complaints := g.Complaints(); len(complaints) > 0 {
		t.Errorf("the browser complains:\n%s", strings.Join(complaints, "\n"))
	}
	t.Run("OneSignInOpensAllHosts", g.sibling)
	t.Run("TwoHundredRequestsStartItOnce", g.crowd)
	t.Run("AnotherEnvironmentCannotUseTheSession", g.neighbour)
	t.Run("OpenSignsInOnceAtAnyReplica", g.open)
	t.Run("NobodyAsksUnderAnotherName", g.impostor)
	t.Run("ARemovedOwnerIsOut", g.removed)
}

func newGated(t *testing.T) *gated {
	t.Helper()
	g := &gated{Browser: browser.Start(t), served: map[string]int{}}
	app := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		g.mu.Lock()
		defer g.mu.Unlock()
		g.served[r.RequestURI]++
		w.Header().Set("Content-Type", "text/html")
		w.Header().Set("Access-Control-Allow-Origin", r.Header.Get("Origin"))
		w.Header().Set("Access-Control-Allow-Credentials", "true")
		_, _ = fmt.Fprintf(w, "<h1>%s for %s with cookies [%s]</h1>", r.RequestURI, r.Header.Get(httpproto.HeaderUser), r.Header.Get("Cookie"))
	}))
	t.Cleanup(app.Close)
	var ready atomic.Int32
	for i := range g.replicas {
		g.replicas[i] = g.startProxy(t, app.Listener.Addr().String(), func() { ready.Add(1) })
	}
	login := g.startLogin(t)
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		port, _ := strconv.Atoi(strings.TrimPrefix(g.replicas[0], "127.0.0.1:"))
		c.Gate = &runtimev1.GateSettings{LoginURL: login}
		c.PlatformCluster = &runtimev1.PlatformCluster{Exposure: &runtimev1.Exposure{Zone: "localhost", Ingress: steading.ContextIngress{
			Addresses: []string{"127.0.0.1"}, ClassName: "none", WildcardRecord: true, Port: int32(port),
		}}}
	})
	suite.NewTenant(t, "hooli", steading.TenantSpec{Owners: []steading.Subject{{Kind: "User", Name: "joe@example.com"}}})
	g.tenant = suite.NewTenant(t, "umbrella", steading.TenantSpec{
		Owners:       []steading.Subject{{Kind: "Group", Name: "oidc:team"}},
		Environments: &steading.EnvironmentPolicy{Expose: &steading.ExposePolicy{WakeOutsideHours: true}},
	})
	g.jane, g.preview, g.rush = suite.PluginUser(t, "jane@example.com", "oidc:team"), sleeping("pr-42"), sleeping("rush")
	suite.Create(t, g.preview, g.rush)
	for _, e := range []*steading.Environment{g.preview, g.rush} {
		suite.WaitFor(t, e, "asleep behind the gate", func(e *steading.Environment) bool {
			return harness.Ready(e) && e.Status.Power == steading.PowerStopped && e.Status.URL != ""
		})
		harness.Eventually(t, "both gates know "+e.Name, func(context.Context) error {
			if ready.Load() < 2 {
				return errors.New("they are not ready")
			}
			return errors.Join(g.send(0, e.Status.URL, "").is(http.StatusUnauthorized), g.send(1, e.Status.URL, "").is(http.StatusUnauthorized))
		})
	}
	return g
}

// sleeping returns an environment that is stopped because it is outside its scheduled hours. An idle timeout would not work, because
// simulated pods are never idle.
func sleeping(name string) *steading.Environment {
	e := harness.Environment("umbrella", name)
	e.Spec.Expose.Access, e.Spec.Expose.Wake = steading.AccessOwners, new(true)
	e.Spec.Hours = []steading.Window{{Start: fmt.Sprintf("0 %d * * *", (time.Now().UTC().Hour()+12)%24), DurationSeconds: 60}}
	return e
}

// startProxy runs a gate with the permissions of its ServiceAccount. Simulated pods have no network, so all backends point to the app.
func (g *gated) startProxy(t *testing.T, app string, ready func()) string {
	t.Helper()
	config, err := suite.Plane.ConfigFor("system:serviceaccount:" + names.GateNamespace + ":" + names.Gate)
	check(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	p := gate.Proxy{
		Config: config, Listener: l, Ready: ready, Hold: time.Hour, Log: slog.New(slog.DiscardHandler),
		Dial: func(ctx context.Context, network, _ string) (net.Conn, error) {
			if !g.listening.Load() {
				return nil, syscall.ECONNREFUSED
			}
			return (&net.Dialer{}).DialContext(ctx, network, app)
		},
	}
	go func() { _ = p.Run(t.Context()) }() // A failure shows up as a gate that is never ready.
	return l.Addr().String()
}

// startLogin runs the login service's binary from the image, and returns its URL.
func (g *gated) startLogin(t *testing.T) string {
	t.Helper()
	program, err := build.Options{BuildFlags: toolchain.BuildFlags()}.Binary(t.Context(), "github.com/steading-dev/steading/package/images/gate")
	check(t, err)
	dir := t.TempDir()
	check(t, errors.Join(os.WriteFile(dir+"/gate", program, 0o700), os.WriteFile(dir+"/secret", []byte(oidc.ClientSecret+"\n"), 0o600)))
	port, err := suite.Plane.ReservePort()
	check(t, err)
	health, err := suite.Plane.ReservePort()
	check(t, err)
	address := fmt.Sprint("http://login.localhost:", port)
	issuer := oidc.Start(t, address+"/callback", oidc.Users{"jane": {"team"}, "joe": {"others"}})
	supervisor, err := local.NewSupervisor(dir)
	check(t, err)
	t.Cleanup(supervisor.Close)
	check(t, supervisor.Start(t.Context(), local.Component{
		Name: "login", Path: dir + "/gate",
		Args: []string{
			"login", fmt.Sprint("--listen=127.0.0.1:", port), fmt.Sprint("--health=127.0.0.1:", health), "--kubeconfig=" + suite.Plane.Kubeconfig(),
			"--url=" + address, "--issuer=" + issuer, "--client-id=" + oidc.ClientID, "--client-secret-file=" + dir + "/secret",
			"--username-claim=email", "--groups-claim=groups", "--groups-prefix=oidc:",
		},
		Ready: func(context.Context) error {
			return send(fmt.Sprint("127.0.0.1:", health), "http://login/readyz", "").is(http.StatusOK)
		},
	}))
	g.Allow(t, address)
	g.Allow(t, issuer)
	return address
}

type reply struct {
	status int
	body   string
}

func (r reply) is(status int) error {
	if r.status != status {
		return fmt.Errorf("the answer is %d, not %d: %s", r.status, status, r.body)
	}
	return nil
}

// send sends a request for url to the given local host:port, regardless of the URL's hostname. It follows no redirect.
func send(to, url, token string) reply {
	r, err := http.NewRequest(http.MethodGet, url, nil)
	if err != nil {
		return reply{body: err.Error()}
	}
	r.URL.Host = to
	r.Header.Set(httpproto.HeaderToken, token)
	res, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		return reply{body: err.Error()}
	}
	defer func() { _ = res.Body.Close() }()
	body, _ := io.ReadAll(res.Body)
	return reply{res.StatusCode, string(body)}
}

func (g *gated) send(replica int, url, token string) reply {
	return send(g.replicas[replica], url, token)
}

func (g *gated) timesServed(uri string) int {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.served[uri]
}

func (g *gated) signIn(t *testing.T, user string) {
	t.Helper()
	g.Wait(t, `document.readyState == "complete" && document.querySelector("#password")`)
	g.Eval(t, `document.querySelector("#username").focus()`)
	g.Type(t, user+"\t"+oidc.Password+"\r")
}

func (g *gated) shoot(t *testing.T, name string) {
	t.Helper()
	dir := t.TempDir()
	if harness.Update {
		dir = "../../../docs/use/login"
		check(t, os.MkdirAll(dir, 0o755))
	}
	g.Screen(t, 760, 470, "light")
	g.Screenshot(t, filepath.Join(dir, name+".png"))
}

func (g *gated) token(t *testing.T, u harness.PluginUser, e *steading.Environment) string {
	t.Helper()
	return strings.TrimSpace(u.Run(t, "token", "umbrella/"+e.Name))
}

const deepLink = "/orders/7?tab=items"

func (g *gated) stranger(t *testing.T) {
	g.Open(t, g.preview.Status.URL+deepLink)
	g.signIn(t, "joe")
	g.See(t, "h1", "You do not have access to this URL")
	g.See(t, "footer", "joe@example.com")
	g.WantAccessible(t)
	g.shoot(t, "refused")
	table := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: names.GateNamespace, Name: "umbrella-pr-42"}}
	check(t, errors.Join(suite.Reload(t.Context(), table), suite.Reload(t.Context(), g.preview)))
	if table.Annotations[route.AnnotationWake] != "" || g.preview.Status.Power != steading.PowerStopped || g.timesServed(deepLink) > 0 {
		t.Errorf("a stranger has woken it: %v, %s", table.Annotations, harness.Describe(g.preview))
	}
}

// link tests opening an environment's URL. It stops the scheduler only to take the screenshot of a start in progress, because a restarted
// scheduler can delay the pod.
func (g *gated) link(t *testing.T) {
	if harness.Update {
		check(t, suite.Plane.Supervisor.Stop("kube-scheduler"))
	}
	g.Eval(t, `document.querySelector("a").click()`) // Use another account.
	g.signIn(t, "jane")
	if harness.Update {
		g.See(t, ".detail", "containers")
		g.shoot(t, "waiting")
		check(t, suite.Plane.Supervisor.Resume(t.Context(), "kube-scheduler"))
	}
	g.See(t, "[aria-current]", "Connecting")
	g.WantAccessible(t)
	g.listening.Store(true)
	g.See(t, "h1", deepLink+" for jane@example.com with cookies []")
	if at, n := g.Eval(t, "location.href"), g.timesServed(deepLink); at != g.preview.Status.URL+deepLink || n != 1 {
		t.Errorf("the browser is at %s, and the app got the request %d times", at, n)
	}
}

// sibling gives the preview a second hostname and a public path, while the browser is signed in at the first hostname.
func (g *gated) sibling(t *testing.T) {
	suite.Create(t, &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: g.preview.Status.Namespace, Name: names.ServiceOf("umbrella", "api")},
		Spec:       corev1.ServiceSpec{Selector: map[string]string{"app": "api"}, Ports: []corev1.ServicePort{{Port: 80}}},
	})
	harness.Change(t, suite, g.preview, func(e *steading.Environment) {
		e.Spec.Expose.Services = []string{"mcp", "api"}
		e.Spec.Expose.Routes = []steading.Route{{Host: "mcp", Path: "/hooks", Service: "api", Access: steading.AccessPublic}}
	})
	suite.WaitFor(t, g.preview, "has two addresses", func(e *steading.Environment) bool { return len(e.Status.Addresses) == 2 })
	web, api := g.preview.Status.Addresses[0].URL, g.preview.Status.Addresses[1].URL
	harness.Eventually(t, "the gate knows both", func(context.Context) error {
		return errors.Join(g.send(0, web+"/hooks/git", "").is(http.StatusOK), g.send(0, api, "").is(http.StatusUnauthorized))
	})
	check(t, g.send(0, web+"/hooks/../orders", "").is(http.StatusUnauthorized))
	g.jane.Want(t, "status umbrella/pr-42", 0, "login for owners; public: /hooks")

	g.Allow(t, api)
	g.Open(t, web+"/shop")
	g.See(t, "h1", "/shop for jane@example.com")
	g.Eval(t, `void fetch("`+api+`/orders", {credentials: "include"}).then(r => r.text()).then(text => document.body.append(text))`)
	g.See(t, "body", "/orders for jane@example.com")
}

func (g *gated) crowd(t *testing.T) {
	token := g.token(t, g.jane, g.rush)
	check(t, g.send(0, g.preview.Status.URL, token).is(http.StatusUnauthorized))
	pods := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Namespace: "umbrella-rush", Name: names.Release("umbrella")}}
	check(t, suite.Reload(t.Context(), pods))
	before, address := pods.Generation, g.rush.Status.URL
	g.listening.Store(false)
	var clients sync.WaitGroup
	for i := range 200 {
		clients.Go(func() {
			uri := fmt.Sprint("/crowd/", i)
			if r := g.send(i%2, address+uri, token); !strings.Contains(r.body, uri+" for jane@example.com") || g.timesServed(uri) != 1 {
				t.Errorf("%s reached the app %d times, and got %+v", uri, g.timesServed(uri), r)
			}
		})
	}
	suite.WaitFor(t, g.rush, "running", func(e *steading.Environment) bool { return harness.Ready(e) && e.Status.Power == steading.PowerRunning })
	g.listening.Store(true)
	clients.Wait()
	if check(t, suite.Reload(t.Context(), pods)); pods.Generation != before+1 {
		t.Errorf("its Deployment was changed %d times", pods.Generation-before)
	}
}

// neighbour tests a page on the same site as the preview, as every environment in a real DNS zone is. The browser sends the preview's
// cookie when that page submits a form.
func (g *gated) neighbour(t *testing.T) {
	page := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `<html><form method="post" action="%s/delete"></form>`, g.preview.Status.URL)
	}))
	defer page.Close()
	g.Open(t, strings.Replace(page.URL, "127.0.0.1", "neighbour.umbrella-pr-42.localhost", 1))
	g.Eval(t, "document.forms[0].submit()")
	g.See(t, "h1", "Another site sent this request")
	if g.timesServed("/delete") > 0 {
		t.Error("the app got the form")
	}
}

func (g *gated) open(t *testing.T) {
	link := strings.TrimSpace(g.jane.Run(t, "open", "umbrella/rush"))
	g.Open(t, link)
	g.See(t, "h1", "/ for jane@example.com")
	for replica := range g.replicas {
		if r := g.send(replica, link, ""); r.status != http.StatusForbidden || !strings.Contains(r.body, "used before") {
			t.Errorf("replica %d answers the link's second use with %+v", replica, r)
		}
	}
	operator := suite.PluginUser(t, "operator", "steading:operators")
	operator.Want(t, "token umbrella/rush", 0, "expires after ten minutes")
	check(t, g.send(1, g.rush.Status.URL, g.token(t, operator, g.rush)).is(http.StatusOK))
	suite.PluginUser(t, "joe@example.com").Want(t, "token umbrella/rush", 1)
	g.jane.Want(t, "token umbrella/rush --duration 25h", 1, "between 1s and 24h")
}

func (g *gated) impostor(t *testing.T) {
	config, err := suite.Plane.ConfigFor("jane@example.com", "oidc:team")
	check(t, err)
	jane, err := harness.Client(config)
	check(t, err)
	for _, claimed := range []runtimev1.TicketRequest{
		{User: "boss@example.com", Groups: []string{"oidc:team", "system:authenticated"}, Seconds: 60},
		{User: "jane@example.com", Groups: []string{"oidc:team", "system:authenticated", "oidc:admins"}, Seconds: 60},
		{User: "jane@example.com", Seconds: 60},
	} {
		err := jane.Create(t.Context(), &runtimev1.AccessRequest{
			ObjectMeta: metav1.ObjectMeta{Namespace: g.rush.Namespace, Name: "impostor"},
			Spec:       runtimev1.AccessRequestSpec{Environment: "rush", Type: runtimev1.AccessTicket, Recipient: "age1", Ticket: &claimed},
		}, client.DryRunAll)
		if !kerrors.IsForbidden(err) || !strings.Contains(err.Error(), "your own user") {
			t.Errorf("a request as %+v gives %v", claimed, err)
		}
	}
}

func (g *gated) removed(t *testing.T) {
	token := g.token(t, g.jane, g.rush)
	harness.Change(t, suite, g.tenant, func(x *steading.Tenant) { x.Spec.Owners[0].Name = "oidc:successors" })
	harness.Eventually(t, "the token is refused", func(context.Context) error { return g.send(0, g.rush.Status.URL, token).is(http.StatusForbidden) })
	g.Open(t, g.rush.Status.URL)
	g.See(t, "h1", "You do not have access to this URL")
}
