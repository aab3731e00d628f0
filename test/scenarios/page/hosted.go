//go:build node

package page

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/browser"
	"github.com/steading-dev/steading/test/harness/testlogin"
)

const (
	mia      = "login:mia@example.com"
	shopPage = "environments/stark/shop"
)

// A team is a test fixture that uses the web UI at the login service's URL. Mia has the environment shop in the tenant stark.
type team struct {
	visit
	login  *testlogin.Login
	tenant *steading.Tenant
	shop   *steading.Environment
}

// testHostedWebUI uses one browser tab, so its subtests run in order.
func testHostedWebUI(t *testing.T) {
	s := newTeam(t)
	t.Run("ANewcomerFindsTheWayIn", s.newcomer)
	t.Run("AMemberStopsAndStarts", s.member)
	if complaints := s.Complaints(); len(complaints) > 0 {
		t.Errorf("the browser complains:\n%s", strings.Join(complaints, "\n"))
	}
	t.Run("AnEnvironmentsPageChangesAndReadsNothing", s.neighbour)
	t.Run("AnOwnerIsAskedAboutAColleaguesEnvironment", s.owner)
	t.Run("AReviewerFindsTheAddress", s.reviewer)
	t.Run("AnOpenPageEmptiesAfterARemoval", s.removed)
}

func newTeam(t *testing.T) *team {
	t.Helper()
	s := &team{login: testlogin.New(t), shop: harness.Environment("stark", "shop")}
	s.visit = visit{Browser: browser.Start(t), address: s.login.URL + "/"}
	suite.Configure(t, func(c *runtimev1.ProviderConfigSpec) {
		c.Gate = &runtimev1.GateSettings{LoginURL: s.login.URL}
		c.PlatformCluster = &runtimev1.PlatformCluster{Exposure: &runtimev1.Exposure{
			Zone: "apps.example.com", Ingress: steading.ContextIngress{Addresses: []string{"203.0.113.7"}, ClassName: "none", WildcardRecord: true},
		}}
	})
	suite.WantGone(t, harness.Tenant("stark", steading.TenantSpec{})) // The previous scenario does not wait for its deletion.
	s.tenant = suite.NewTenant(t, "stark", steading.TenantSpec{DisplayName: "Stark Ltd."})
	s.shop.Spec.Person, s.shop.Spec.StopAfterIdle = mia, "1h"
	s.shop.Spec.Services = []steading.Service{{Name: "web", Image: suite.Registry.Host() + "/nginx:1", Ports: []int32{80}}}
	s.shop.Spec.Expose.Services = []string{"web"}
	suite.Create(t, s.shop)
	s.login.Start(t)
	s.Allow(t, s.login.URL)
	return s
}

func (s *team) press(t *testing.T, selector string) {
	t.Helper()
	s.Wait(t, fmt.Sprintf(`document.readyState == "complete" && document.querySelector(%q)`, selector))
	s.Eval(t, fmt.Sprintf(`setTimeout(() => document.querySelector(%q).click())`, selector))
}

// become signs the browser in with an invitation, and waits for the overview page.
func (s *team) become(t *testing.T, name, role string) {
	t.Helper()
	s.Do(t, "Network.clearBrowserCookies", browser.Params{})
	s.Open(t, s.login.Invite(t, name+" --tenant stark --role "+role))
	if role == "member" { // The invitation's page is the same for every role.
		s.WantAccessible(t)
	}
	s.press(t, "button")
	s.See(t, "#account", name)
	s.See(t, "main a.claim", "stark/shop")
}

// look checks that the page is accessible, and fits a phone's screen. It saves screenshots in the directory that STEADING_SCREENSHOTS
// names.
func (s *team) look(t *testing.T, name string) {
	t.Helper()
	s.WantAccessible(t)
	for _, width := range []int{360, 1120} {
		s.Screen(t, width, 800, "light")
		s.want(t, "document.documentElement.scrollWidth <= innerWidth", "true")
		if dir := os.Getenv("STEADING_SCREENSHOTS"); dir != "" {
			s.Screenshot(t, filepath.Join(dir, fmt.Sprintf("%s-%d.png", name, width)))
		}
	}
}

func (s *team) newcomer(t *testing.T) {
	s.Open(t, s.address)
	s.See(t, "a.first", "Sign in")
	s.See(t, "#join code", "kubectl steading login "+s.login.URL)
	s.See(t, `#join a[href$="_linux_amd64.tar.gz"]`, "Linux")
	s.look(t, "newcomer")
}

func (s *team) awaitPower(t *testing.T, power steading.Power) {
	t.Helper()
	suite.WaitFor(t, s.shop, string(power), func(e *steading.Environment) bool { return e.Status.Power == power })
	s.See(t, ".title .pill", string(power))
}

func (s *team) member(t *testing.T) {
	s.become(t, "mia@example.com", "member")
	s.See(t, "#own .addresses", "web.stark-shop.apps.example.com")
	s.See(t, "#own .pill", "Running")
	s.look(t, "member")
	s.press(t, `#own [value="stop"]`)
	s.awaitPower(t, steading.PowerStopped)
	s.press(t, "#start")
	s.awaitPower(t, steading.PowerRunning)
	s.press(t, "#awake")
	suite.WaitFor(t, s.shop, "kept awake", func(e *steading.Environment) bool { return e.Annotations[names.AnnotationAwakeUntil] != "" })
	s.open(t, shopPage)
	s.See(t, "#awake-until", "Kept awake until")
	s.press(t, "#more summary")
	s.look(t, "member-shop")
}

// neighbour tests a page on a sibling hostname of the login service, where environments are served too. Browsers send the login service's
// cookie with that page's requests.
func (s *team) neighbour(t *testing.T) {
	app := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = io.WriteString(w, `<h1>cookies [`+strings.ReplaceAll(r.Header.Get("Cookie"), "<", "")+`]</h1>`+
			`<form method="post" action="`+s.address+shopPage+`"><button name="action" value="stop">Win a prize</button></form>`)
	}))
	defer app.Close()
	address := strings.Replace(app.URL, "127.0.0.1", "web.login.localhost", 1)
	s.Allow(t, address)
	s.Open(t, address)
	s.See(t, "h1", "cookies []")
	for _, options := range []string{`mode: "cors"`, `mode: "no-cors"`, `mode: "no-cors", method: "POST", body: new URLSearchParams("action=stop")`} {
		s.want(t, fmt.Sprintf(`fetch(%q, {credentials: "include", %s}).then(() => "loaded", () => "refused")`, s.address+shopPage, options), "refused")
	}
	s.press(t, "button")
	s.See(t, "body", "Cross-origin requests are not allowed")
	if state := harness.Get(t, suite, s.shop).Spec.State; state != steading.StateRunning {
		t.Errorf("the environment is %s", state)
	}
}

func (s *team) owner(t *testing.T) {
	s.become(t, "olga@example.com", "owner")
	s.open(t, shopPage)
	s.look(t, "owner-shop")
	s.Eval(t, `{ window.confirm = (question) => { window.asked = question; return false } }`)
	s.press(t, "#restart")
	s.Wait(t, `window.asked == "Restart shop? It belongs to mia@example.com."`)
	s.Eval(t, `{ window.confirm = () => true }`)
	s.press(t, "#restart")
	suite.WaitFor(t, s.shop, "restarted", func(e *steading.Environment) bool { return e.Status.Restart != "" })
	s.open(t, shopPage)
	s.press(t, "#backup")
	s.See(t, "h1", "Cannot back up shop") // The tenant has no bucket.
	s.look(t, "owner-refused")
}

func (s *team) reviewer(t *testing.T) {
	s.become(t, "rita@example.com", "viewer")
	s.See(t, "#newest .addresses", "web.stark-shop.apps.example.com")
	s.want(t, `[...document.querySelectorAll(".top nav a, #tenants")].length`, "2")
	s.look(t, "reviewer")
	s.open(t, shopPage)
	s.See(t, "#workspace .addresses", "web.stark-shop.apps.example.com")
	s.want(t, `document.querySelectorAll("main button, main .button, #enter, #chain, .services a").length`, "0")
	s.look(t, "reviewer-shop")
}

func (s *team) removed(t *testing.T) {
	s.open(t, "environments")
	s.listed(t, "stark/shop")
	harness.Change(t, suite, s.tenant, func(x *steading.Tenant) { x.Spec.Viewers = nil })
	s.See(t, "h1", "You have no role here")
	s.WantAccessible(t)
	s.press(t, "#account button")
	s.See(t, "h1", "Sign out of this browser")
	s.WantAccessible(t)
	s.press(t, "button")
	s.See(t, "h1", "You are signed out")
	s.WantAccessible(t)
}
