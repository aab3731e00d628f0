package environment_test

import (
	"slices"
	"strings"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

func ofImage(image string, ports ...steading.Port) steading.EnvironmentSpec {
	return steading.EnvironmentSpec{Type: steading.TypeRuntime, State: steading.StateRunning, Expose: mcp(), Runtime: &steading.Runtime{Image: image, Ports: ports}}
}

func runningImage(t *testing.T, ports ...steading.Port) *life {
	t.Helper()
	l := begin(t, ofImage("node:22", ports...))
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		exposable(p)
		g := p.Status.AtProvider.Grant
		g.Workspace = &runtimev1.GrantedWorkspace{Digest: p.Spec.ForProvider.Request.Workspace.Digest, Share: *g.Caps}
	})
	l.run()
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	edit(t, l.in, release, deployed)
	return l.run()
}

func (l *life) parameters() runtimev1.ReleaseParameters {
	return l.out.Children[release].Object.(*runtimev1.Release).Spec.ForProvider //nolint:forcetypeassert // A test.
}

func (l *life) request() runtimev1.Request {
	return l.out.Children[placement].Object.(*runtimev1.Placement).Spec.ForProvider.Request //nolint:forcetypeassert // A test.
}

func (l *life) scheduled(s steading.ScheduleStatus) *life {
	edit(l.t, l.in, placement, func(p *runtimev1.Placement) { p.Status.AtProvider.Schedule = &s })
	return l.run()
}

func TestAnImageNeedsNoVersion(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("ab", 32)
	for image, want := range map[string]string{
		"node:22": "22", "r.example:5000/node": "latest", "node" + digest: "abababababab", "node:22" + digest: "22", "": "",
		"r..example:5000/node:22": "22", strings.Repeat("n", 300) + ":22": "22", "node:5000": "5000",
	} {
		if got := begin(t, ofImage(image)).request().Version; got != want {
			t.Errorf("%s: version %q, want %q", image, got, want)
		}
	}
	runningImage(t).want(steading.EnvironmentRunning, true, placement, boundary, release)
}

// Any change of a Placement starts an idle environment, so an upgrade must not remove the field.
func TestPlacementKeepsTheFeatureThatAnEarlierReleaseRequested(t *testing.T) {
	l := begin(t, ofImage("node:22"))
	edit(t, l.in, placement, func(p *runtimev1.Placement) { p.Spec.ForProvider.Request.Workspace.Feature = "ulimits" })
	if got := l.run().request().Workspace.Feature; got != "ulimits" {
		t.Errorf("the request has the feature %q, want the stored one", got)
	}
}

func TestAReleaseLeavesAnOutdatedChartWhileItsChangeIsNotGranted(t *testing.T) {
	for deployed, want := range map[string]string{"0.7.0": "0.11.0", "0.10.0": "0.10.0"} {
		l := runningImage(t)
		edit(t, l.in, release, func(r *runtimev1.Release) { r.Spec.ForProvider.Chart.Version = deployed })
		edit(t, l.in, placement, func(p *runtimev1.Placement) { p.Status.AtProvider.Grant.Chart.Version = "0.11.0" })
		p := l.setSpec(func(s *steading.EnvironmentSpec) { s.Runtime.Image = "perl:5" }).run().parameters()
		if p.Chart.Version != want || p.Workspace.Runtime.Image == "perl:5" {
			t.Errorf("chart %s: the Release gets chart %s and image %s, want chart %s and the previous image", deployed, p.Chart.Version, p.Workspace.Runtime.Image, want)
		}
	}
}

func TestRuntimeWithoutAnImageReportsNothingToRun(t *testing.T) {
	for image, says := range map[string]bool{"": true, "node:22": false} {
		l := begin(t, ofImage(image))
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider = runtimev1.PlacementObservation{Grant: &runtimev1.Grant{}, DecidedGeneration: p.Generation}
			ready(p)
		})
		if m := l.run().status().Message; strings.Contains(m, "set spec.runtime.image") != says {
			t.Errorf("image %q: message %q", image, m)
		}
	}
}

func TestUngrantedChangeAppliesOnlyThePowerState(t *testing.T) {
	l := runningImage(t, steading.Port{Name: "web", Port: 3000}, steading.Port{Name: "debug", Port: 9229})
	other := ofImage("other:1")
	other.State = steading.StateStopped
	l.in.Composite = composite(t, other, l.status())
	p := l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release, edge).parameters()
	if p.Workspace.Image() != "node:22" || p.Power != steading.PowerStopped || !slices.Equal(p.Workspace.Exposed, []string{"web"}) {
		t.Errorf("power %s, workspace %+v", p.Power, p.Workspace)
	}
}

func TestScheduledStopKeepsTheClaimReadyUnlessItFailsOrChanges(t *testing.T) {
	for name, tc := range map[string]struct {
		generation int64
		state      runtimev1.ReleaseState
		ready      bool
	}{"stopping": {1, runtimev1.ReleaseRollingOut, true}, "failed": {1, runtimev1.ReleaseFailed, false}, "changed": {2, runtimev1.ReleaseRollingOut, false}} {
		l := runningImage(t)
		status := l.status()
		status.SetConditions(xpv2.Available().WithObservedGeneration(1))
		l.in.Composite = composite(t, ofImage("node:22"), status)
		l.in.Composite.SetGeneration(tc.generation)
		edit(t, l.in, release, func(r *runtimev1.Release) { r.Status.AtProvider.State = tc.state })
		l.scheduled(steading.ScheduleStatus{State: steading.ScheduleOutsideHours})
		if l.out.Ready != tc.ready || l.parameters().Power != steading.PowerStopped {
			t.Errorf("%s: ready %t, power %s", name, l.out.Ready, l.parameters().Power)
		}
	}
}

func TestExpiryIsAnnouncedTwiceAndKeepsTheClaim(t *testing.T) {
	l, end := runningImage(t), metav1.Unix(1e9, 0)
	var events []compose.Event
	for _, expiring := range []bool{false, false, true, true} {
		events = append(events, l.scheduled(steading.ScheduleStatus{State: steading.ScheduleAwake, ExpiresAt: &end, Expiring: expiring}).out.Events...)
	}
	if len(events) != 2 || events[0].Warning || !events[1].Warning || !strings.Contains(l.status().Message, "expires at 2001-09-09T01:46:40Z") {
		t.Errorf("events %+v, message %q", events, l.status().Message)
	}
	l.scheduled(steading.ScheduleStatus{State: steading.ScheduleExpired}).want(steading.EnvironmentExpired, true, placement)
}

func TestUnlistedImageIsReportedBeforeItRuns(t *testing.T) {
	l := begin(t, ofImage("ghcr.io/acme/shop:1")).admit().run()
	if have := l.status().UnlistedImages; l.out.Ready || !slices.Equal(have, []string{"ghcr.io/acme/shop"}) {
		t.Errorf("ready is %t, and unlisted are %q", l.out.Ready, have)
	}
}
