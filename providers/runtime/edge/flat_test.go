package edge

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

func flatHosts(e *v1alpha1.Edge) {
	p := &e.Spec.ForProvider
	p.Exposure.Ingress.WildcardRecord, p.Exposure.Ingress.WildcardCertificate = true, true
	p.Services[0].Host = p.Exposure.Host("mcp", p.Identity)
}

func TestFlatHostsUseTheControllersCertificate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	w.converge(mg)
	w.issue(mg)
	w.converge(mg)
	flatHosts(mg) // Simulate a change of the zone.
	w.converge(mg)
	wantVerdicts(t, mg, "Exposed", "Issued")
	route, ns := &networkingv1.Ingress{}, &corev1.Namespace{}
	w.must(w.Get(t.Context(), client.ObjectKey{Namespace: "acme-dev", Name: "acme-edge"}, route))
	w.must(w.Get(t.Context(), client.ObjectKey{Name: "acme-dev"}, ns))
	const host = "mcp--acme-dev.services.example.com"
	if tls := route.Spec.TLS; len(tls) != 1 || tls[0].Hosts[0] != host || tls[0].SecretName != "" || mg.Status.AtProvider.URL != "https://"+host {
		t.Errorf("the route has %+v, and the link is %s", tls, mg.Status.AtProvider.URL)
	}
	if got := ns.Annotations[names.AnnotationHostSuffix]; "mcp"+got != host {
		t.Errorf("the namespace's hosts end in %s", got)
	}
	if w.exists(certificateKind, names.EdgeNamespace, "acme-dev") {
		t.Error("the environment still orders a certificate")
	}
}

func TestFlatHostsNeedOneListener(t *testing.T) {
	for hostname, want := range map[string]string{"*.services.example.com": "Issued", "": "Issued", "*.example.org": "NoCertificate"} {
		g := newObject(gatewayKind, "gateways", "public")
		if err := yaml.Unmarshal([]byte("spec: {listeners: [{name: a, protocol: HTTPS, hostname: '"+hostname+"'}]}"), &g.Object); err != nil {
			t.Fatal(err)
		}
		w, mg := newWorld(t, append(environment(), g)...), edge(gateway, flatHosts)
		w.converge(mg)
		wantVerdicts(t, mg, "Exposing", want)
	}
}
