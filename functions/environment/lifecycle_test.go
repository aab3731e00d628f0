package environment_test

import (
	"errors"
	"slices"
	"testing"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment"
)

// life simulates the providers during an environment's lifecycle.
type life struct {
	t   *testing.T
	in  compose.Input
	out compose.Output
}

func begin(t *testing.T, spec steading.EnvironmentSpec) *life {
	t.Helper()
	l := &life{t: t, in: compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{}), Children: map[string]*unstructured.Unstructured{}}}
	return l.run()
}

// run composes and applies the result.
func (l *life) run() *life {
	l.t.Helper()
	out, err := environment.Compose(l.in)
	if err != nil {
		l.t.Fatal(err)
	}
	l.out, l.in = out, observed(l.t, l.in, out)
	return l
}

func (l *life) status() steading.EnvironmentStatus {
	return *l.out.Status.(*steading.EnvironmentStatus) //nolint:forcetypeassert // A test.
}

func (l *life) want(phase steading.EnvironmentPhase, ready bool, children ...string) *life {
	l.t.Helper()
	var have []string
	for name := range l.out.Children {
		have = append(have, name)
	}
	slices.Sort(have)
	slices.Sort(children)
	if !slices.Equal(have, children) {
		l.t.Fatalf("children: have %v, want %v", have, children)
	}
	if s := l.status(); s.Phase != phase || l.out.Ready != ready {
		l.t.Fatalf("have phase %s (%s), ready %t; want %s, %t; conditions %+v", s.Phase, s.Message, l.out.Ready, phase, ready, l.out.Conditions)
	}
	return l
}

func (l *life) wantEvent(reason string) *life {
	l.t.Helper()
	if !slices.ContainsFunc(l.out.Events, func(e compose.Event) bool { return e.Reason == reason }) {
		l.t.Fatalf("no event %s in %+v", reason, l.out.Events)
	}
	return l
}

func (l *life) setSpec(change func(*steading.EnvironmentSpec)) *life {
	l.t.Helper()
	xr, err := compose.DecodeComposite[steading.Environment](l.in)
	if err != nil {
		l.t.Fatal(err)
	}
	change(&xr.Spec)
	l.in.Composite = composite(l.t, xr.Spec, xr.Status)
	return l
}

func running() steading.EnvironmentSpec {
	return steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1.4.2", State: steading.StateRunning}
}

// provisioned returns a ready environment.
func provisioned(t *testing.T) *life {
	t.Helper()
	l := begin(t, running()).want(steading.EnvironmentPending, false, placement)
	edit(t, l.in, placement, grant)
	l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release).wantEvent("PlatformFallback")
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release)
	edit(t, l.in, release, deployed)
	return l.run().want(steading.EnvironmentRunning, true, placement, boundary, release).wantEvent("Running")
}

func TestEnvironmentComesUpStageByStage(t *testing.T) {
	l := provisioned(t)
	s := l.status()
	if s.DeployedVersion != "1.4.2" || s.Power != steading.PowerRunning || s.Namespace != "acme-dev" || s.Context.Name != "platform" || s.Message != "" {
		t.Fatalf("status %+v", s)
	}
	if l.run(); len(l.out.Events) != 0 {
		t.Fatalf("a second run says the same events again: %+v", l.out.Events)
	}
}

func TestPendingStopIsReportedAsStopping(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateStopped }).run()
	if c := condition(l.run().out, steading.ConditionDeployed); c.Message != "stopping" {
		t.Errorf("before its Release has answered, the claim says %+v", c)
	}
}

// A namespace that Steading does not own requires an operator's action, so the claim gets a warning event as well as a condition.
func TestForeignNamespaceEmitsOneWarningEvent(t *testing.T) {
	l := begin(t, running()).want(steading.EnvironmentPending, false, placement)
	edit(t, l.in, placement, grant)
	l.run()
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) {
		b.SetConditions(xpv2.ReconcileSuccess(), compose.False(xpv2.TypeReady, steading.ReasonForeignNamespace, "namespace acme-dev is another's"))
	})
	l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release).wantEvent("ForeignNamespace")
	if l.run(); len(l.out.Events) != 0 {
		t.Fatalf("a second run says the same events again: %+v", l.out.Events)
	}
}

func TestRefusedSizeKeepsTheCurrentBoundary(t *testing.T) {
	l := provisioned(t)
	big := steading.MustResources("64", "20Gi", "40Gi")
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Size = big }).run()
	l.want(steading.EnvironmentRunning, false, placement, boundary, release)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		p.Status.AtProvider.Refusal = &runtimev1.Refusal{Reason: string(steading.ReasonOverEnvironmentCap), Message: "cpu 64 is over the cap of 16 by 48"}
	})
	l.run().want(steading.EnvironmentRunning, false, placement, boundary, release).wantEvent("OverEnvironmentCap")
	if c := condition(l.out, steading.ConditionAdmitted); c.Status != "False" || c.Message != "cpu 64 is over the cap of 16 by 48" {
		t.Fatalf("Admitted: %+v", c)
	}
	if b := l.out.Children[boundary].Object.(*runtimev1.Boundary); b.Spec.ForProvider.Caps.CPU.String() != "8" { //nolint:forcetypeassert // A test.
		t.Fatalf("the boundary was changed to %+v by a refused request", b.Spec.ForProvider.Caps)
	}
}

func TestNewVersionIsNotReadyUntilItIsDeployed(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Version = "1.4.3" }).run()
	if l.out.Ready {
		t.Fatal("ready in the run that asks for another version")
	}
	edit(t, l.in, placement, grant)
	if l.run(); l.out.Ready {
		t.Fatal("ready although the release was just asked for another version")
	}
	edit(t, l.in, release, deployed)
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release)
	if v := l.status().DeployedVersion; v != "1.4.3" {
		t.Fatalf("deployed version %s", v)
	}
}

func TestRolledBackUpgradeKeepsRunningAndReportsTheRollback(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Version = "1.4.3" }).run()
	edit(t, l.in, placement, grant)
	l.run()
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.Status.AtProvider.State = runtimev1.ReleaseRolledBack
		r.Status.AtProvider.Reason = string(steading.ReasonRolledBack)
		r.Status.AtProvider.Message = "version 1.4.3 failed: image not found; 1.4.2 serves"
	})
	l.run().want(steading.EnvironmentRunning, false, placement, boundary, release)
	if s := l.status(); s.DeployedVersion != "1.4.2" || s.Message != "version 1.4.3 failed: image not found; 1.4.2 serves" {
		t.Fatalf("status %+v", s)
	}
}

func TestStopChangesThePowerButNotThePhase(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateStopped }).run()
	if p := l.out.Children[release].Object.(*runtimev1.Release).Spec.ForProvider.Power; p != steading.PowerStopped { //nolint:forcetypeassert // A test.
		t.Fatalf("release is asked to be %s", p)
	}
	edit(t, l.in, placement, grant)
	edit(t, l.in, release, deployed)
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release).wantEvent("Stopped")
	if s := l.status(); s.Power != steading.PowerStopped {
		t.Fatalf("power %s", s.Power)
	}
}

func TestPlanningALiveEnvironmentChangesNothing(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StatePlanned }).run()
	if len(l.out.Children) != 3 {
		t.Fatalf("planning took children away: %v", l.out.Children)
	}
	if p := l.out.Children[placement].Object.(*runtimev1.Placement); !p.Spec.ForProvider.Request.DryRun { //nolint:forcetypeassert // A test.
		t.Fatal("planning asks for a grant")
	}
}

func TestPlanningAStoppedEnvironmentCountsItAsStopped(t *testing.T) {
	l := provisioned(t)
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StateStopped }).run()
	edit(t, l.in, release, func(r *runtimev1.Release) { r.Spec.ForProvider.Power = steading.PowerStopped })
	l.setSpec(func(s *steading.EnvironmentSpec) { s.State = steading.StatePlanned }).run()
	if p := l.out.Children[placement].Object.(*runtimev1.Placement); !p.Spec.ForProvider.Request.Stopped { //nolint:forcetypeassert // A test.
		t.Error("what only plans is taken to run again")
	}
}

// A rejected environment must not report that it is waiting for a decision or for DNS.
func TestRefusedEnvironmentReportsNoWaitingConditions(t *testing.T) {
	spec := running()
	spec.Expose = mcp()
	l := begin(t, spec)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		p.Status.AtProvider.Refusal = &runtimev1.Refusal{Reason: string(steading.ReasonEnvironmentLimit), Message: "acme has 10 of at most 10"}
	})
	l.run().want(steading.EnvironmentPending, false, placement)
	have := map[xpv2.ConditionType]xpv2.ConditionReason{}
	for _, c := range l.out.Conditions {
		have[c.Type] = c.Reason
	}
	want := map[xpv2.ConditionType]xpv2.ConditionReason{
		steading.ConditionAdmitted: steading.ReasonEnvironmentLimit, steading.ConditionPlaced: steading.ReasonNotAdmitted,
		steading.ConditionBoundaryReady: steading.ReasonWaitingForPlacement, steading.ConditionDeployed: steading.ReasonWaitingForBoundary,
		steading.ConditionExposed: steading.ReasonWaitingForPlacement, steading.ConditionCertificateReady: steading.ReasonNotExposed,
	}
	if diff := cmp.Diff(want, have); diff != "" {
		t.Errorf("-want +have:\n%s", diff)
	}
}

// Planned and recorded environments must have no condition that suggests progress.
func TestUndeployedEnvironmentReportsNoProgress(t *testing.T) {
	type reasons map[xpv2.ConditionType]xpv2.ConditionReason
	refused := steading.EnvironmentStatus{}
	refused.SetConditions(
		compose.False(steading.ConditionAdmitted, steading.ReasonWaitingForPlacement, ""), compose.False(steading.ConditionPlaced, steading.ReasonUnknownContext, "no context edge"),
		compose.False(steading.ConditionBoundaryReady, steading.ReasonWaitingForPlacement, ""), compose.False(steading.ConditionDeployed, steading.ReasonWaitingForBoundary, ""),
		compose.False(steading.ConditionExposed, steading.ReasonWaitingForPlacement, ""), compose.False(steading.ConditionCertificateReady, steading.ReasonNotExposed, ""),
	)
	type args struct {
		spec   steading.EnvironmentSpec
		before steading.EnvironmentStatus
		grant  *runtimev1.Grant
	}
	cases := map[string]struct {
		reason string
		args   args
		want   reasons
	}{
		"Planned": {
			reason: "Nobody is going to place it.",
			args:   args{spec: steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1", State: steading.StatePlanned, Expose: mcp()}},
			want: reasons{
				steading.ConditionAdmitted: steading.ReasonPlanned, steading.ConditionPlaced: steading.ReasonPlanned,
				steading.ConditionBoundaryReady: steading.ReasonWaitingForPlacement, steading.ConditionDeployed: steading.ReasonWaitingForBoundary,
				steading.ConditionExposed: steading.ReasonWaitingForPlacement, steading.ConditionCertificateReady: steading.ReasonNotExposed,
			},
		},
		"Record": {
			reason: "What was never to be deployed has nothing to say of it.",
			args:   args{spec: steading.EnvironmentSpec{Type: steading.TypeLocalAgent}, grant: &runtimev1.Grant{}},
			want:   reasons{steading.ConditionAdmitted: steading.ReasonGranted},
		},
		"VersionTakenAway": {
			reason: "The place that was refused is not asked for any more.",
			args:   args{spec: steading.EnvironmentSpec{Type: steading.TypeRuntime}, before: refused, grant: &runtimev1.Grant{}},
			want: reasons{
				steading.ConditionAdmitted: steading.ReasonGranted, steading.ConditionPlaced: steading.ReasonRecord,
				steading.ConditionBoundaryReady: steading.ReasonRecord, steading.ConditionDeployed: steading.ReasonRecord,
				steading.ConditionExposed: steading.ReasonRecord, steading.ConditionCertificateReady: steading.ReasonRecord,
			},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			l := begin(t, tc.args.spec)
			l.in.Composite = composite(t, tc.args.spec, tc.args.before)
			edit(t, l.in, placement, func(p *runtimev1.Placement) {
				p.Status.AtProvider.Grant, p.Status.AtProvider.DecidedGeneration = tc.args.grant, p.Generation
				ready(p)
			})
			l.run().want(steading.EnvironmentRegistered, true, placement)
			have := reasons{}
			for _, c := range l.out.Conditions {
				have[c.Type] = c.Reason
			}
			delete(have, steading.ConditionObserved)
			if diff := cmp.Diff(tc.want, have); diff != "" {
				t.Errorf("%s -want +have:\n%s", tc.reason, diff)
			}
		})
	}
}

func TestEnvironmentsWithNothingToDeployStayRegistered(t *testing.T) {
	for name, spec := range map[string]steading.EnvironmentSpec{
		"RemoteAgent": {Type: steading.TypeRemoteAgent, Version: "1.4.2"},
		"LocalAgent":  {Type: steading.TypeLocalAgent},
		"NoVersion":   {Type: steading.TypeRuntime},
	} {
		t.Run(name, func(t *testing.T) {
			l := begin(t, spec).want(steading.EnvironmentPending, false, placement)
			edit(t, l.in, placement, func(p *runtimev1.Placement) {
				p.Status.AtProvider.Grant = &runtimev1.Grant{}
				p.Status.AtProvider.DecidedGeneration = 1
				ready(p)
			})
			l.run().want(steading.EnvironmentRegistered, true, placement).wantEvent("Registered")
		})
	}
}

func TestPodsOwnReasonReachesTheClaim(t *testing.T) {
	l := begin(t, running())
	edit(t, l.in, placement, grant)
	l.run()
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	l.run()
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.Status.AtProvider = runtimev1.ReleaseObservation{State: runtimev1.ReleaseRollingOut, Reason: string(steading.ReasonImagePull), Message: `container devops: image "x:1" not found`}
	})
	l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release)
	if c := condition(l.out, steading.ConditionDeployed); c.Reason != steading.ReasonImagePull || l.status().Message != c.Message {
		t.Fatalf("Deployed %+v, message %q", c, l.status().Message)
	}
}

// The cluster may become unreachable in the middle of a rollout.
func TestRolloutOnAnUnreachableClusterIsNotReportedAsProgressing(t *testing.T) {
	const lost = "context edge: the API server does not answer within 10s"
	cases := map[string]struct {
		reason string
		says   xpv2.ConditionReason
		want   string
	}{
		"OnItsWay": {reason: "What is in the way of looking is in the way of the rollout.", says: steading.ReasonRollingOut, want: lost},
		"Failing":  {reason: "What was found to be wrong has to be mended all the same.", says: steading.ReasonImagePull, want: "as seen last"},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			l := begin(t, running())
			edit(t, l.in, placement, grant)
			l.run()
			edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
			edit(t, l.in, release, func(r *runtimev1.Release) {
				r.Status.AtProvider = runtimev1.ReleaseObservation{State: runtimev1.ReleaseRollingOut, Reason: string(tc.says), Message: "as seen last"}
				r.SetConditions(xpv2.ReconcileError(errors.New("connect failed: " + lost)))
			})
			l.run().want(steading.EnvironmentProvisioning, false, placement, boundary, release)
			want := compose.False(steading.ConditionDeployed, tc.says, tc.want)
			if diff := cmp.Diff(want, condition(l.out, steading.ConditionDeployed)); diff != "" || l.status().Message != tc.want {
				t.Errorf("%s message %q, -want +have:\n%s", tc.reason, l.status().Message, diff)
			}
		})
	}
}

// An environment on an unreachable cluster may still be running, so it keeps its last status, with a message that the status is stale.
func TestStatusOnAnUnreachableClusterIsMarkedStale(t *testing.T) {
	l := begin(t, running())
	edit(t, l.in, placement, grant)
	l.run()
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	l.run()
	edit(t, l.in, release, deployed)
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release)
	edit(t, l.in, release, func(r *runtimev1.Release) {
		r.SetConditions(xpv2.ReconcileError(errors.New("observe failed: cannot reach the cluster of context edge")))
	})
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release)
	if have := l.status().Message; have != "this is as it was seen last: cannot reach the cluster of context edge" || !l.status().Stale {
		t.Errorf("message %q, stale %t", have, l.status().Stale)
	}
	edit(t, l.in, release, func(r *runtimev1.Release) { r.SetConditions(xpv2.ReconcileSuccess()) })
	if have := l.run().status().Message; have != "" {
		t.Errorf("message %q", have)
	}
}

func TestCompositeWithoutAClaimIsRefused(t *testing.T) {
	in := compose.Input{Composite: composite(t, running(), steading.EnvironmentStatus{})}
	unstructured.RemoveNestedField(in.Composite.Object, "spec", "claimRef")
	if _, err := environment.Compose(in); err == nil {
		t.Fatal("no error")
	}
}

// exposing returns a running environment that exposes mcp.
func exposing(t *testing.T) *life {
	t.Helper()
	spec := running()
	spec.Expose = mcp()
	l := begin(t, spec)
	edit(t, l.in, placement, exposable)
	l.run()
	edit(t, l.in, boundary, func(b *runtimev1.Boundary) { ready(b) })
	l.run()
	edit(t, l.in, release, deployed)
	return l.run().want(steading.EnvironmentRunning, true, placement, boundary, release, edge)
}

func TestPlanningDoesNotChangeTheExposure(t *testing.T) {
	for name, planned := range map[string]steading.Expose{"Nothing": {Enabled: new(bool)}, "Another": {Services: []string{"web"}}} {
		l := exposing(t)
		edit(t, l.in, edge, func(e *runtimev1.Edge) {
			ready(e)
			e.Status.AtProvider.Exposed = runtimev1.Verdict{OK: true}
		})
		before := l.run().out.Children[edge].Object.(*runtimev1.Edge).Spec //nolint:forcetypeassert // A test.
		l.setSpec(func(s *steading.EnvironmentSpec) { s.State, s.Expose = steading.StatePlanned, planned }).run()
		kept, err := compose.DecodeChild[runtimev1.Edge](compose.Input{Children: map[string]*unstructured.Unstructured{edge: object(t, l.out.Children[edge].Object)}}, edge)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if diff := cmp.Diff(before, kept.Spec); diff != "" || l.status().Hostname == "" || condition(l.out, steading.ConditionExposed).Status != "True" {
			t.Errorf("%s: -before +planned:\n%sstatus %+v", name, diff, l.status())
		}
	}
}

func TestExposure(t *testing.T) {
	l := exposing(t)
	e := l.out.Children[edge].Object.(*runtimev1.Edge).Spec.ForProvider //nolint:forcetypeassert // A test.
	if len(e.Services) != 1 || e.Services[0].Host != "mcp.acme-dev.services.example.com" || e.Services[0].Service != "acme-mcp" || e.CertificateSecret != "acme-dev-wildcard-tls" {
		t.Fatalf("edge %+v", e)
	}

	const failed = "cannot create Ingress acme-dev/acme-edge: it is invalid"
	edit(t, l.in, edge, func(e *runtimev1.Edge) {
		e.Status.AtProvider.Exposed = runtimev1.Verdict{Reason: string(steading.ReasonExposing), Message: "names and routes are being made"}
		e.SetConditions(xpv2.ReconcileError(errors.New("update failed: " + failed)))
	})
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release, edge)
	if c := condition(l.out, steading.ConditionExposed); c.Reason != steading.ReasonExposing || c.Message != failed || l.status().Message != failed {
		t.Fatalf("what the Edge cannot do is not told: Exposed %+v, status %+v", c, l.status())
	}

	edit(t, l.in, edge, func(e *runtimev1.Edge) {
		e.SetConditions(xpv2.ReconcileSuccess())
		e.Status.AtProvider.Exposed = runtimev1.Verdict{Reason: string(steading.ReasonHostTaken), Message: "mcp.acme-dev.services.example.com is routed by tenant-x/other"}
	})
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release, edge)
	if c := condition(l.out, steading.ConditionExposed); c.Reason != steading.ReasonHostTaken || l.status().Message != c.Message || l.status().Hostname != "" {
		t.Fatalf("Exposed %+v, status %+v", c, l.status())
	}

	edit(t, l.in, edge, func(e *runtimev1.Edge) {
		e.Status.AtProvider.Exposed, e.Status.AtProvider.Certificate = runtimev1.Verdict{OK: true}, runtimev1.Verdict{OK: true}
		ready(e)
	})
	l.run()
	if s := l.status(); s.Hostname != "mcp.acme-dev.services.example.com" || s.Message != "" {
		t.Fatalf("status %+v", s)
	}
	edit(t, l.in, placement, grant)
	edit(t, l.in, placement, func(p *runtimev1.Placement) { p.Status.AtProvider.Exposure = nil })
	l.run().want(steading.EnvironmentRunning, true, placement, boundary, release, edge)

	off := false
	l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose.Enabled = &off }).run()
	l.want(steading.EnvironmentRunning, true, placement, boundary, release)
}

// The message must be the refusal, not "admission has not decided yet".
func TestPlacementRefusalIsTheStatusMessage(t *testing.T) {
	l := begin(t, running())
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		p.Status.AtProvider.DecidedGeneration = p.Generation
		p.Status.AtProvider.Refusal = &runtimev1.Refusal{Reason: string(steading.ReasonAllContextsFull), Placing: true, Message: "all contexts are full"}
	})
	l.run().want(steading.EnvironmentPending, false, placement)
	if c := condition(l.out, steading.ConditionAdmitted); c.Reason != steading.ReasonWaitingForPlacement || l.status().Message != "all contexts are full" {
		t.Errorf("message %q, Admitted %+v", l.status().Message, c)
	}
}

func TestTheStatusReportsWhetherTheLastRefusalWasTemporary(t *testing.T) {
	l := begin(t, running())
	for i, step := range []struct {
		refusal *runtimev1.Refusal
		want    bool
	}{
		{&runtimev1.Refusal{Reason: string(steading.ReasonOverTenantTotal), Message: "too large", Temporary: true}, true},
		{nil, true},
		{&runtimev1.Refusal{Reason: string(steading.ReasonOverTenantTotal), Message: "too large"}, false},
	} {
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider.DecidedGeneration, p.Status.AtProvider.Refusal = p.Generation, step.refusal
		})
		l.run()
		if got := l.status().LastRefusalTemporary; got != step.want {
			t.Errorf("step %d: got %t, want %t", i, got, step.want)
		}
	}
}

func TestARestartByTheKubeletIsNotReportedAsADeployment(t *testing.T) {
	for revision, want := range map[int64][]string{1: {"Recovering"}, 2: nil} {
		l := provisioned(t)
		edit(t, l.in, release, func(r *runtimev1.Release) {
			r.Status.AtProvider.State, r.Status.AtProvider.Revision = runtimev1.ReleaseRollingOut, revision
			r.SetConditions(compose.False(xpv2.TypeReady, steading.ReasonRollingOut, "starting service web").WithObservedGeneration(r.Generation))
		})
		var got []string
		for _, event := range l.run().out.Events {
			got = append(got, event.Reason)
		}
		if !slices.Equal(got, want) {
			t.Errorf("revision %d: got the events %q, want %q", revision, got, want)
		}
	}
}
