package environment

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTheGateFollowsClaimAndTenant(t *testing.T) {
	const owners, signedIn, public = steading.AccessOwners, steading.AccessSignedIn, steading.AccessPublic
	type (
		policy = steading.ExposePolicy
		gate   = runtimev1.EdgeGate
	)
	l := provisioned(t)
	for i, step := range []struct {
		planned bool
		access  steading.Access
		wake    *bool
		policy  policy
		want    *gate
	}{
		{},
		{policy: policy{Access: owners, Wake: true}, want: &gate{Access: owners, Wake: true}},
		{planned: true, access: public, want: &gate{Access: owners, Wake: true}},
		{access: public, wake: new(false), policy: policy{Access: owners, Wake: true, WakeOutsideHours: true}},
		{planned: true, access: owners},
		{planned: true, policy: policy{WidestAccess: signedIn}, want: &gate{Access: signedIn}},
		{access: public, policy: policy{WidestAccess: signedIn}, want: &gate{Access: signedIn}},
		{access: owners, policy: policy{WidestAccess: signedIn}, want: &gate{Access: owners}},
		{wake: new(true), policy: policy{WakeOutsideHours: true}, want: &gate{Access: public, Wake: true, WakeOutsideHours: true}},
	} {
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider.Tenant.Expose, p.Status.AtProvider.Exposure = &step.policy, &runtimev1.Exposure{Zone: "example.com"}
		})
		l.setSpec(func(s *steading.EnvironmentSpec) {
			s.State, s.Expose = steading.StateRunning, steading.Expose{Services: []string{"mcp"}, Access: step.access, Wake: step.wake}
			if step.planned {
				s.State = steading.StatePlanned
			}
		}).run()
		edit(t, l.in, edge, func(e *runtimev1.Edge) {
			if diff := cmp.Diff(step.want, e.Spec.ForProvider.Gate); diff != "" {
				t.Errorf("step %d: -want +got:\n%s", i, diff)
			}
		})
		var closed []bool
		edit(t, l.in, boundary, func(b *runtimev1.Boundary) { closed = append(closed, b.Spec.ForProvider.BehindLogin) })
		edit(t, l.in, release, func(r *runtimev1.Release) { closed = append(closed, r.Spec.ForProvider.BehindLogin) })
		if slices.Contains(closed, !step.want.NeedsLogin()) {
			t.Errorf("step %d: Boundary and Release are behind a login: %v", i, closed)
		}
	}
}

func TestAMachineHasNoGate(t *testing.T) {
	s := &stages{env: &steading.Environment{Spec: running()}, placement: &runtimev1.Placement{}}
	s.env.Spec.ContextRef, s.env.Spec.Expose = &steading.ContextReference{Name: "box"}, mcp()
	if ports, _ := s.published(); len(ports) != 1 {
		t.Fatalf("without a login it publishes %v", ports)
	}
	s.placement.Status.AtProvider.Tenant = &runtimev1.TenantSettings{Expose: &steading.ExposePolicy{WidestAccess: steading.AccessSignedIn}}
	if ports, _ := s.published(); len(ports) > 0 || s.portsExposed().Reason != steading.ReasonGateMissing || len(s.clusterOnly()) > 0 {
		t.Errorf("under the Tenant's limit it publishes %v, says %+v, and refuses %v", ports, s.portsExposed(), s.clusterOnly())
	}
	s.env.Spec.Expose.Access, s.env.Spec.Expose.Wake = steading.AccessOwners, new(true)
	if diff := cmp.Diff([]string{"spec.expose.access", "spec.expose.wake"}, s.clusterOnly()); diff != "" {
		t.Errorf("refused fields: -want +got:\n%s", diff)
	}
}
