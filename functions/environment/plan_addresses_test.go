package environment_test

import (
	"strings"
	"testing"

	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestAPlanReportsTheURLsOfThePlannedEnvironment(t *testing.T) {
	spec := running()
	spec.State = steading.StatePlanned
	spec.Expose = mcp()
	l := begin(t, spec)
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		exposable(p)
		p.Spec.ForProvider.Request.PlanFor = "shop-pr-7"
		p.Status.AtProvider.Grant = nil
		p.Status.AtProvider.Certificates = true
		p.Status.AtProvider.PlanVerdict = &steading.PlanVerdict{Admitted: true}
	})
	status := l.run().status()
	if status.PlanVerdict.Addresses == nil {
		t.Fatal("the plan has no addresses")
	}
	url := (*status.PlanVerdict.Addresses)[names.VariableURL]
	if !strings.HasPrefix(url, "https://mcp.") || !strings.HasSuffix(url, "-shop-pr-7.services.example.com") {
		t.Errorf("the planned URL is %q", url)
	}
	if len(status.Addresses) > 0 || len(l.out.Children) != 1 {
		t.Errorf("a plan has the addresses %v and %d children", status.Addresses, len(l.out.Children))
	}
}
