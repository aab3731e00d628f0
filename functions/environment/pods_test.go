package environment_test

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestThePodQuotaCoversTheGrantedServices(t *testing.T) {
	for services, want := range map[int]int64{3: 0, 57: 62} {
		l := begin(t, steading.EnvironmentSpec{Type: steading.TypeRuntime, Services: []steading.Service{{Name: "web", Image: "nginx"}}})
		edit(t, l.in, placement, func(p *runtimev1.Placement) {
			grant(p)
			granted := p.Status.AtProvider.Grant
			granted.Caps = steading.MustResources("3", "8Gi", "4Gi")
			granted.Workspace = &runtimev1.GrantedWorkspace{Services: new(make([]runtimev1.GrantedService, services))}
		})
		edit(t, l.run().in, boundary, func(b *runtimev1.Boundary) {
			if got := b.Spec.ForProvider.Pods; got != want {
				t.Errorf("with %d services, the Boundary sets %d pods, want %d", services, got, want)
			}
		})
	}
}

func TestTheRequestMarksASidecarThatForwardsPorts(t *testing.T) {
	l := begin(t, steading.EnvironmentSpec{Type: steading.TypeRuntime, Services: []steading.Service{
		{Name: "db", Image: "postgres", Ports: []int32{5432}, Links: steading.Links{Aliases: []string{"shop_db"}}},
		{Name: "web", Image: "nginx", Links: steading.Links{Localhost: []string{"db"}}},
	}})
	edit(t, l.in, placement, func(p *runtimev1.Placement) {
		got := p.Spec.ForProvider.Request.Workspace.Services.Services
		if len(got) != 2 || !got[0].Linked || got[0].Forwards || !got[1].Forwards {
			t.Errorf("the request has the services %+v, want two sidecars of which only the second forwards ports", got)
		}
	})
}
