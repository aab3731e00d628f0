package edge

import (
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

func TestAnnotationsAreUpdatedAndForeignOnesAreKept(t *testing.T) {
	const size, theirs = "nginx.ingress.kubernetes.io/proxy-body-size", "example.com/theirs"
	w, mg, route := newWorld(t, environment()...), edge(wildcard), &networkingv1.Ingress{}
	for _, value := range []string{"0", "8m", ""} {
		mg.Spec.ForProvider.Exposure.Ingress.Annotations = nil
		if value != "" {
			mg.Spec.ForProvider.Exposure.Ingress.Annotations = map[string]string{size: value}
		}
		w.converge(mg)
		w.must(w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: "acme-edge"}, route))
		if route.Annotations[size] != value || value != "0" && route.Annotations[theirs] == "" {
			t.Errorf("with %q the route has %v", value, route.Annotations)
		}
		route.Annotations[theirs] = "true"
		w.must(w.Update(t.Context(), route))
	}
}

func TestARouteHasATimeoutOnlyIfItIsConfigured(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(gateway, wildcard)
	for _, want := range []string{"", "0s", ""} {
		mg.Spec.ForProvider.Exposure.Ingress.RequestTimeout = want
		w.converge(mg)
		rules, _, _ := unstructured.NestedSlice(w.get(httpRouteKind, "acme-dev", names.RouteOf("acme", "mcp")).Object, "spec", "rules")
		rule, _ := rules[0].(map[string]any)
		if got, _, _ := unstructured.NestedString(rule, "timeouts", "request"); got != want {
			t.Errorf("got %v, want the timeout %q", rule, want)
		}
	}
}
