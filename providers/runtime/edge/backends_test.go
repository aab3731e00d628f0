package edge

import (
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
)

func port(name string, number int32) corev1.ServicePort {
	return corev1.ServicePort{Name: name, Port: number, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromInt32(number + 1)}
}

func serviceWith(name string, ports ...corev1.ServicePort) *corev1.Service {
	return &corev1.Service{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: name},
		Spec:       corev1.ServiceSpec{Ports: ports, Selector: map[string]string{"app": name}},
	}
}

func TestPortOfAComponent(t *testing.T) {
	for written, want := range map[string]int{"": 8080, "9000": 9000, "admin": 9000} {
		web := serviceWith("acme-web", port("admin", 9000), port("http", 8080))
		web.Labels = map[string]string{names.LabelComponent: "web"}
		w, mg := newWorld(t, append(environment(), web)...), edge(services("web"))
		mg.Spec.ForProvider.Services[0].Port = written
		w.converge(mg)
		wantVerdicts(t, mg, "Exposed", "Issuing")
		if got := fmt.Sprint(w.get(ingressKind, "acme-dev", "acme-edge").Object["spec"]); !strings.Contains(got, fmt.Sprintf("number:%d", want)) {
			t.Errorf("web:%s leads to %s, want port %d", written, got, want)
		}
		if got := fmt.Sprint(w.get(policyKind, "acme-dev", "acme-edge-web").Object["spec"]); !strings.Contains(got, fmt.Sprintf("port:%d", want+1)) || !strings.Contains(got, "app:acme-web") {
			t.Errorf("web:%s opens %s, want the target port of its pods", written, got)
		}
		services("mcp")(mg)
		if w.converge(mg); w.exists(policyKind, "acme-dev", "acme-edge-web") {
			t.Error("a port that is no longer exposed stays open")
		}
	}
}

func TestHostsWithoutABackendAreReported(t *testing.T) {
	w, mg := newWorld(t, append(environment(), serviceWith("acme-db", port("postgres", 5432)))...), edge(services("mcp", "db", "wbe"))
	w.converge(mg)
	wantVerdicts(t, mg, "ServiceMissing", "Issuing")
	const want = "the Service acme-db has no port 80: write db:5432 in spec.expose.services; " +
		"there is no Service acme-wbe (the namespace has acme-db, acme-mcp, acme-ui): correct wbe in spec.expose.services"
	if got := mg.Status.AtProvider.Exposed.Message; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	installing := &v1alpha1.Release{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "acme-dev.wbe", Labels: framework.Labels(id)}}
	if err := w.Create(t.Context(), installing); err != nil {
		t.Fatal(err)
	}
	w.converge(mg)
	wantVerdicts(t, mg, "Exposing", "Issuing")
}

func TestAServiceNamedAfterItsChartIsSuggested(t *testing.T) {
	_, _, err := find(v1alpha1.ExposedService{Name: "web", Host: "web.example.com", Service: "acme-web"}, []corev1.Service{{ObjectMeta: metav1.ObjectMeta{Name: "acme-web-nginx"}}})
	const want = "there is no Service acme-web (the namespace has acme-web-nginx): write web-nginx in spec.expose.services"
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}
