//go:build node

package page

import (
	"fmt"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// testAMemberFreesQuotaForABlockedStart follows the advice on the page of an environment that cannot start.
func testAMemberFreesQuotaForABlockedStart(t *testing.T) {
	s := newTeam(t)
	harness.Change(t, suite, s.tenant, func(x *steading.Tenant) {
		x.Spec.Environments = &steading.EnvironmentPolicy{WhileStopped: steading.StoppedGiveBack}
		x.Spec.Quota.Total = steading.MustResources("10", "100Gi", "200Gi") // The CPU is enough for one environment.
	})
	s.become(t, "mia@example.com", "member")
	s.open(t, shopPage)
	s.awaitPower(t, steading.PowerRunning)
	s.press(t, "#stop")
	s.awaitPower(t, steading.PowerStopped)
	blog := harness.Environment("stark", "blog")
	blog.Spec.Person = mia
	suite.Create(t, blog)
	suite.WaitFor(t, blog, "ready", harness.Ready)

	s.press(t, "#start")
	s.See(t, "#cause h2", string(steading.ScheduleWaitingForRoom))
	s.See(t, "#cause p", "blog")
	s.want(t, `document.querySelectorAll("#awake, #restart").length`, "0")
	s.look(t, "blocked")
	s.open(t, "")
	s.See(t, ".troubled", "stark/shop")

	s.open(t, shopPage)
	s.press(t, "#action")
	s.listed(t, "stark/blog")
	s.press(t, "a.claim")
	s.See(t, "h1", "stark/blog")
	s.press(t, "#stop")
	suite.WaitFor(t, blog, "stopped", func(e *steading.Environment) bool { return e.Status.Power == steading.PowerStopped })
	s.open(t, shopPage)
	s.awaitPower(t, steading.PowerRunning)
}

// testAnOpenPageRecoversFromInterruptions expects a page to warn while it gets no updates, and to catch up without a reload.
func testAnOpenPageRecoversFromInterruptions(t *testing.T) {
	s := newTeam(t)
	s.become(t, "mia@example.com", "member")
	s.open(t, "environments")
	s.Eval(t, "window.notReloaded = true")
	awaitStream := func(state string) { s.Wait(t, fmt.Sprintf(`document.documentElement.dataset.stream == %q`, state)) }
	awaitStream("live")

	s.login.Restart(t, func() {
		awaitStream("ended")
		s.WantAccessible(t)
		suite.Create(t, harness.Environment("stark", "blog"))
	})
	s.listed(t, "stark/blog,stark/shop")
	awaitStream("live")

	s.login.Cut(func() {
		awaitStream("ended")
		suite.Create(t, harness.Environment("stark", "wiki"))
	})
	s.listed(t, "stark/blog,stark/shop,stark/wiki")
	awaitStream("live")
	s.want(t, "window.notReloaded", "true")
}
