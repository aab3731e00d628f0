//go:build long && node

package argocd

import (
	"fmt"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/test/harness"
)

// staysHealthy checks that a preview stays healthy while it stops and starts twice. The scheduled hours are set on the tenant, because Argo
// CD would correctly report a changed claim as Progressing.
func (p *previews) staysHealthy(t *testing.T) {
	const app = "acme-" + firstPreview
	p.suite.Delete(t, p.production)
	before := p.wait(t, app, "is settled", func(a application) bool { return a.settled("") })
	syncs := p.syncs(t)[app]
	var once sync.Once
	p.watch(t, func(all []application) {
		for _, a := range all {
			if !a.healthy() || !a.synced() {
				once.Do(func() { t.Errorf("want Healthy and Synced all the time, got %s", a) })
			}
		}
	})
	becomes := func(state steading.ScheduleState, power steading.Power) {
		t.Helper()
		p.suite.WaitFor(t, claim(firstPreview), string(state), func(e *steading.Environment) bool {
			return e.Status.Schedule.Is(state) && e.Status.Power == power
		})
		p.refresh(t, "normal", app)
		now := p.wait(t, app, "is refreshed", func(a application) bool { return a.GetAnnotations()["argocd.argoproj.io/refresh"] == "" })
		if since := now.text("health", "lastTransitionTime"); since == "" || since != before.text("health", "lastTransitionTime") {
			t.Errorf("on the way to %s its health changed, at %q", state, since)
		}
		if power == steading.PowerRunning {
			p.wantAnswer(t, firstPreview, "/page", "a larger basket")
		}
	}

	p.setPolicy(t, steading.EnvironmentPolicy{MaxIdle: "10s"})
	becomes(steading.ScheduleIdle, steading.PowerStopped)
	p.wantAnswer(t, firstPreview, "/page", "a larger basket") // The request starts the environment.
	becomes(steading.ScheduleIdle, steading.PowerStopped)

	p.keepAwake(t, time.Hour)
	becomes(steading.ScheduleAwake, steading.PowerRunning)

	p.setPolicy(t, hoursBeginIn(12*time.Hour))
	p.keepAwake(t, 3*time.Second)
	becomes(steading.ScheduleOutsideHours, steading.PowerStopped)

	p.setPolicy(t, hoursBeginIn(time.Minute))
	becomes(steading.ScheduleAwake, steading.PowerRunning)

	if now := p.syncs(t)[app]; now != syncs {
		t.Errorf("Argo CD synced %d times meanwhile", now-syncs)
	}
}

func (p *previews) setPolicy(t *testing.T, policy steading.EnvironmentPolicy) {
	t.Helper()
	harness.Change(t, p.suite, p.tenant, func(x *steading.Tenant) {
		policy.Expose = x.Spec.Environments.Expose
		x.Spec.Environments = &policy
	})
}

func (p *previews) keepAwake(t *testing.T, d time.Duration) {
	t.Helper()
	harness.Change(t, p.suite, claim(firstPreview), func(e *steading.Environment) {
		metav1.SetMetaDataAnnotation(&e.ObjectMeta, names.AnnotationAwakeUntil, time.Now().Add(d).Format(time.RFC3339))
	})
}

// hoursBeginIn returns a policy that runs environments for one hour a day. The hour begins d from now, rounded down to the minute.
func hoursBeginIn(d time.Duration) steading.EnvironmentPolicy {
	at := time.Now().UTC().Add(d)
	daily := steading.Window{Start: fmt.Sprintf("%d %d * * *", at.Minute(), at.Hour()), DurationSeconds: 3600}
	return steading.EnvironmentPolicy{Defaults: &steading.Schedule{Hours: []steading.Window{daily}}}
}
