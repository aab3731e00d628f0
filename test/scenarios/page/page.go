//go:build node

package page

import (
	"context"
	"os"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
	"github.com/steading-dev/steading/test/harness/browser"
)

// testWebUI uses one browser tab, so its subtests run in order.
func testWebUI(t *testing.T) {
	suite.Clear(t)
	v := visitAs(t, browser.Start(t), "steading:operators")
	v.open(t, "")
	v.See(t, "h1", "No tenants yet")
	v.shoot(t, "empty", "main > .empty", "light")
	v.WantAccessible(t)
	populate(t)

	t.Run("TheOverviewFillsWithoutAReload", v.overview)
	t.Run("KeysLeadToTheCause", v.keyboard)
	t.Run("PoolsAndContexts", v.poolsAndContexts)
	t.Run("AnOwnerSeesTheirTenantOnly", v.owner)
	t.Run("UpdatesKeepTheFocus", v.updates)
	t.Run("TextStaysText", v.text)
	t.Run("NarrowAndDark", v.screens)
	t.Run("TheListFitsAPhone", v.phoneList)
	if complaints := v.Complaints(); len(complaints) > 0 {
		t.Errorf("the browser complains:\n%s", strings.Join(complaints, "\n"))
	}
	t.Run("AnErrorPageIsAccessible", v.errorPage)
	t.Run("InlineCodeIsRefused", v.inlineCode)
	t.Run("AReboundNameIsRefused", v.reboundName)
	t.Run("AForeignPageIsRefused", v.foreignPage)
	t.Run("AnotherLocalUserIsRefused", v.otherUser)
	t.Run("ThePageSaysThatTheCommandEnded", v.interrupt)
}

func (v visit) overview(t *testing.T) {
	for _, tile := range []string{"Healthy 3", "Broken 2", "Inactive 1"} {
		v.See(t, ".tiles a", tile)
	}
	v.See(t, "#attention", "cannot read the settings")
	v.See(t, `[id="card/tenants/initech"] .bars .broken`, "8 of 8")
	v.See(t, `[id="card/tenants/acme"] dd:has(rect[width="50%"])`, "16 of 32")
	v.See(t, `[id="own/environments/globex/web"] .addresses`, "shop.globex-web.apps.example.com")
	v.See(t, `[id="own/environments/globex/web"] .services`, "api")
	v.See(t, `[id="own/environments/acme/dev"] .commands`, "kubectl steading code acme/dev")
	v.See(t, `#previews a[href="https://git.example.com/initech/shop/pulls/7"]`, "#7")
	v.See(t, "#previews .addresses", "web.initech-shop-pr-7.apps.example.com")
	v.shoot(t, "busy", "#attention", "light")
}

func (v visit) keyboard(t *testing.T) {
	v.open(t, "")
	v.Type(t, "\t")
	v.See(t, ":focus", "Skip to content")
	v.Type(t, "/")
	v.Wait(t, `document.querySelector("[data-stream=live] #search:focus")`)
	v.open(t, "")
	v.Type(t, "2")
	v.See(t, "[data-stream=live] h1", "Environments")
	v.Type(t, "/globex")
	v.listed(t, "globex/checkout,globex/web")
	v.want(t, "location.search", "?q=globex")
	v.Type(t, "\rjk")
	v.See(t, ":focus", "globex/web")
	v.Type(t, "j\r")
	v.See(t, "[data-stream=live] #cause", "cannot read the settings")
	v.See(t, "#action", "Log of runtime")
	v.See(t, ".node.good", "Boundary")
	v.See(t, ".node.path", "Release")
	v.See(t, ".node.culprit", "CrashLoopBackOff")
	v.See(t, "#events td", "Scheduled")
	v.shoot(t, "broken", "#chain", "dark")
}

func (v visit) poolsAndContexts(t *testing.T) {
	v.open(t, "runnerpools")
	v.See(t, ".runners", "RunnerConsumed")
	v.See(t, ".figures div", "Jobs waiting2")
	v.See(t, ".figures div", "Runners busy1")
	v.open(t, "contexts")
	v.See(t, `[id="card/contexts/acme/edge"]`, "2 of 5")
	v.open(t, "environments/acme/dev")
	v.See(t, "#chain:not([open])", "Conditions")
	v.expand(t, "#chain")
	v.See(t, `.node a[href$="/contexts/acme/edge"]`, "edge")
	v.See(t, "#enter", "kubectl steading ssh acme/dev")
	v.Eval(t, `document.querySelector(".services a").click()`)
	v.See(t, "#log h2", "Log of runtime")
}

func (v visit) owner(t *testing.T) {
	v = visitAs(t, v.Browser, "globex-admins")
	v.open(t, "tenants")
	v.listed(t, "globex")
	v.See(t, ".bars", "16 of 48")
	v.open(t, "tenants/globex")
	v.See(t, "#usage .chart", "CPU hours")
	v.See(t, "#usage td", "web")
	v.open(t, "environments")
	v.listed(t, "globex/checkout,globex/web")
	v.open(t, "environments/globex/checkout")
	v.See(t, "#cause", "cannot read the settings")
	v.See(t, ".node.path", "Deployed")
	v.open(t, "environments/acme/dev")
	v.See(t, "main", "forbidden")

	v.open(t, "tenants")
	harness.Change(t, suite, harness.Tenant("initech", steading.TenantSpec{}), func(x *steading.Tenant) {
		x.Spec.Owners[0].Name = "globex-admins"
	})
	v.listed(t, "globex,initech")
}

func (v visit) updates(t *testing.T) {
	v.open(t, "environments?tenant=initech")
	v.listed(t, "initech/shop-pr-7,initech/staging")
	v.Type(t, "jj")
	v.See(t, ":focus", "initech/shop-pr-7")
	suite.Delete(t, harness.Environment("initech", "staging"))
	v.listed(t, "initech/shop-pr-7")
	v.want(t, "document.activeElement.textContent", "initech/shop-pr-7")
	v.open(t, "environments/initech/staging")
	v.See(t, "h1", "staging does not exist")
}

// text checks how text with HTML markup is displayed, first when it arrives in the event stream, and then in a fully loaded page.
func (v visit) text(t *testing.T) {
	const markup = `"><i id=injected>x</i><script>injected=1</script>`
	v.open(t, "environments/globex/web")
	v.expand(t, "#chain")
	v.See(t, ".node.good", "Pod")
	check(t, suite.Admin.Create(t.Context(), &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: "globex-web", Name: "markup"},
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: "globex-web", Name: "web"},
		Type:           corev1.EventTypeWarning, Reason: markup, Message: markup + strings.Repeat("W", 500), LastTimestamp: metav1.Now(),
	}))
	for range 2 {
		v.expand(t, "#events")
		v.See(t, "#events td", markup)
		v.want(t, "typeof injected", "undefined")
		v.open(t, "environments/globex/web")
	}
}

func (v visit) screens(t *testing.T) {
	for _, path := range []string{
		"", "environments", "runnerpools", "contexts", "tenants",
		"environments/globex/web?log=shop", "environments/globex/checkout", "runnerpools/acme/linux", "contexts/acme/edge", "tenants/acme",
	} {
		v.open(t, path)
		v.Wait(t, `!document.querySelector(".empty")`)
		v.Eval(t, `document.querySelectorAll("details").forEach(d => d.open = true)`)
		for _, width := range []int{360, 900} {
			v.Screen(t, width, 800, "light")
			v.want(t, "document.documentElement.scrollWidth <= innerWidth", "true")
		}
		v.WantAccessible(t)
	}
	const red = `getComputedStyle(document.body).backgroundColor.match(/\d+/)[0]`
	v.Wait(t, red+" > 200")
	v.Screen(t, 1120, 800, "dark")
	v.Wait(t, red+" < 50")
}

func (v visit) phoneList(t *testing.T) {
	v.open(t, "environments")
	v.Screen(t, 390, 800, "light")
	v.See(t, `[id="row/environments/globex/web"] .addresses a`, "shop.globex-web.apps.example.com")
	v.want(t, `new Set([...document.querySelectorAll("#filter nav a")].map(a => a.offsetTop)).size`, "1")
	v.want(t, "document.documentElement.scrollWidth <= innerWidth", "true")
	v.WantAccessible(t)
	v.Screen(t, 1120, 800, "light")
}

func (v visit) errorPage(t *testing.T) {
	v.Open(t, v.address+"no-such-page")
	v.See(t, "h1", "")
	v.WantAccessible(t)
	v.Complaints() // The browser logs the response's status.
}

func testTheWebUISurvivesAnAPIServerOutage(t *testing.T) {
	suite.NewTenant(t, "patient", steading.TenantSpec{})
	suite.Create(t, harness.Environment("patient", "web"))
	v := visitAs(t, browser.Start(t), "steading:operators")
	v.open(t, "environments?tenant=patient")
	v.listed(t, "patient/web")
	check(t, suite.Plane.Supervisor.Stop("kube-apiserver"))
	v.See(t, ".problem", "Cannot read from the cluster")
	v.listed(t, "patient/web")
	check(t, suite.Plane.Supervisor.Resume(t.Context(), "kube-apiserver"))
	v.See(t, ".live", "Live")
	harness.Eventually(t, "a new claim is taken", func(ctx context.Context) error {
		return client.IgnoreAlreadyExists(suite.Admin.Create(ctx, harness.Environment("patient", "later")))
	})
	v.listed(t, "patient/later,patient/web")
}

func (v visit) interrupt(t *testing.T) {
	cmd := v.user.Command(t.Context(), "ui", "--no-browser")
	v.address = browser.Serve(t, cmd)
	v.open(t, "")
	v.user.Want(t, "ui --no-browser --port "+v.Eval(t, "location.port"), 1, "choose another --port")
	check(t, cmd.Process.Signal(os.Interrupt))
	check(t, cmd.Wait())
	v.See(t, ".ended", "no longer updated")
}
