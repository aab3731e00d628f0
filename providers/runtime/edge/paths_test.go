package edge

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

func TestAPathIsRoutedToItsServiceWithAndWithoutTheGate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	mg.Spec.ForProvider.Routes = []steading.Route{
		{Host: "mcp", Path: "/", Access: steading.AccessOwners},
		{Host: "mcp", Path: "/ui/hooks", Access: steading.AccessPublic},
		{Host: "mcp", Path: "/ui", Service: "ui", Access: steading.AccessOwners},
	}
	w.wantWay(mg, "Exposed", "", "acme-dev")
	direct := &networkingv1.Ingress{}
	w.must(w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: names.Route("acme")}, direct))
	var ways []string
	for _, p := range direct.Spec.Rules[0].HTTP.Paths {
		ways = append(ways, p.Path+" "+p.Backend.Service.Name)
	}
	if want := []string{"/ acme-mcp", "/ui acme-ui"}; !slices.Equal(ways, want) {
		t.Errorf("the Ingress has %q", ways)
	}

	w.turnGateOn()
	mg.Spec.ForProvider.Gate = login
	w.converge(mg)
	w.runGate(1)
	all, addresses := &corev1.ServiceList{}, map[string]string{}
	w.must(w.List(t.Context(), all, client.InNamespace("acme-dev")))
	for i, s := range all.Items {
		if gateconfig.IsBackend(s.Name) {
			s.Spec.ClusterIP = fmt.Sprint("192.0.2.", i)
			addresses[s.Spec.Selector["app"]] = s.Spec.ClusterIP + ":80"
			w.must(w.Update(t.Context(), &s))
		}
	}
	w.wantWay(mg, "Exposed", "Gated", names.GateNamespace)
	told, r := table("acme-dev"), route.Route{}
	w.must(w.Get(t.Context(), client.ObjectKeyFromObject(told), told))
	w.must(json.Unmarshal([]byte(told.Data[route.Field]), &r))
	for path, want := range map[string]string{"/": "Owners " + addresses["acme-mcp"], "/ui/x": "Owners " + addresses["acme-ui"], "/ui/hooks": "Public " + addresses["acme-ui"]} {
		if p, _ := r.Match(mg.Spec.ForProvider.Services[0].Host, path); len(p.Backends) != 1 || string(p.Access)+" "+p.Backends[0] != want {
			t.Errorf("the gate serves %s as %+v, want %s", path, p, want)
		}
	}

	mg.Spec.ForProvider.Routes[2].Service = "ui:81"
	w.wantWay(mg, "ServiceMissing", "Gated", names.GateNamespace)
	if got := mg.Status.AtProvider.Exposed.Message; !strings.Contains(got, "write ui:80 in spec.expose.routes") {
		t.Errorf("the message is %q", got)
	}
}
