package environment_test

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestRoutesFollowClaimAndTenant(t *testing.T) {
	asked := steading.Expose{Services: []string{"web", "admin:81"}, Access: steading.AccessSignedIn, Wake: new(true), Routes: []steading.Route{
		{Host: "admin", Path: "/", Access: steading.AccessOwners},
		{Host: "web", Path: "/api", Service: "api"},
		{Host: "web", Path: "/hooks", Access: steading.AccessPublic},
		{Host: "web", Path: "/deploy", Access: steading.AccessPublic, Wake: new(true)},
	}}
	open := []string{"web/ SignedIn true", "web/api SignedIn true", "web/hooks Public false", "web/deploy Public true", "admin/ Owners true"}
	l := provisioned(t)
	for i, step := range []struct {
		planned bool
		widest  steading.Access
		want    []string
	}{
		{want: open},
		{planned: true, want: open},
		{planned: true, widest: steading.AccessSignedIn, want: []string{
			"web/ SignedIn true", "web/api SignedIn true", "web/hooks SignedIn false", "web/deploy SignedIn true", "admin/ Owners true",
		}},
		{widest: steading.AccessOwners, want: []string{
			"web/ Owners true", "web/api Owners true", "web/hooks Owners true", "web/deploy Owners true", "admin/ Owners true",
		}},
	} {
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider.Tenant.Expose = &steading.ExposePolicy{WidestAccess: step.widest}
			p.Status.AtProvider.Exposure = &runtimev1.Exposure{Zone: "example.com"}
		})
		l.setSpec(func(s *steading.EnvironmentSpec) {
			s.State, s.Expose = steading.StateRunning, asked
			if step.planned {
				s.State, s.Expose = steading.StatePlanned, mcp()
			}
		}).run()
		edit(t, l.in, edge, func(e *runtimev1.Edge) {
			var got []string
			for _, r := range e.Spec.ForProvider.Routes {
				got = append(got, fmt.Sprintf("%s%s %s %t", r.Host, r.Path, r.Access, *r.Wake))
			}
			if diff := cmp.Diff(step.want, got); diff != "" || e.Spec.ForProvider.Gate.Access != steading.AccessOwners {
				t.Errorf("step %d has the gate %+v, and -want +got:\n%s", i, e.Spec.ForProvider.Gate, diff)
			}
		})
	}
}

func TestReleaseGetsTheURLVariables(t *testing.T) {
	l := provisioned(t)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		seen := &p.Status.AtProvider
		seen.Exposure = &runtimev1.Exposure{Zone: "example.com", Ingress: steading.ContextIngress{Port: 8443}}
		seen.Certificates = true
	})
	want := &map[string]string{
		"STEADING_URL": "https://mcp.acme-dev.example.com:8443", "STEADING_URL_MCP": "https://mcp.acme-dev.example.com:8443",
		"STEADING_HOSTNAME": "mcp.acme-dev.example.com", "STEADING_HOSTNAME_MCP": "mcp.acme-dev.example.com",
	}
	got := l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose = mcp() }).run().parameters().Addresses
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
