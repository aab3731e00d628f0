package environment_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestGateSettingsCombineTheClaimAndTheTenantPolicy(t *testing.T) {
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
		{want: &gate{Access: steading.AccessTeam}},
		{policy: policy{Access: owners, Wake: true}, want: &gate{Access: owners, Wake: true}},
		{planned: true, access: public, want: &gate{Access: owners, Wake: true}},
		{access: public, wake: new(false), policy: policy{Access: owners, Wake: true, WakeOutsideHours: true}},
		{planned: true, access: owners},
		{planned: true, policy: policy{WidestAccess: signedIn}, want: &gate{Access: signedIn}},
		{access: public, policy: policy{WidestAccess: signedIn}, want: &gate{Access: signedIn}},
		{access: owners, policy: policy{WidestAccess: signedIn}, want: &gate{Access: owners}},
		{wake: new(true), policy: policy{Access: public, WakeOutsideHours: true}, want: &gate{Access: public, Wake: true, WakeOutsideHours: true}},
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
