package environment_test

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestHostnameFormatChangesOnlyWithTheZone(t *testing.T) {
	l := provisioned(t)
	for _, step := range []struct {
		zone        string
		certificate bool
		want        string
	}{
		{"one.example", false, "mcp.acme-dev.one.example"},
		{"one.example", true, "mcp.acme-dev.one.example"},
		{"two.example", true, "mcp--acme-dev.two.example"},
		{"two.example", false, "mcp--acme-dev.two.example"},
	} {
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			p.Status.AtProvider.Exposure = &runtimev1.Exposure{Zone: step.zone, Ingress: steading.ContextIngress{WildcardCertificate: step.certificate}}
		})
		l.setSpec(func(s *steading.EnvironmentSpec) { s.Expose = steading.Expose{Services: []string{"mcp"}} }).run()
		edit(t, l.in, edge, func(e *runtimev1.Edge) {
			if p := e.Spec.ForProvider; p.Services[0].Host != step.want || p.Exposure.Host("mcp", p.Identity) != step.want {
				t.Errorf("%+v: got %s with %+v", step, p.Services[0].Host, p.Exposure)
			}
		})
	}
}
