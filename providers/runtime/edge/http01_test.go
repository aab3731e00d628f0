package edge

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
)

const mcpHost, uiHost = "mcp.acme-dev.services.example.com", "ui.acme-dev.services.example.com"

func withHTTP01(t *testing.T, more ...client.Object) *world {
	t.Helper()
	objects := environment()
	for _, o := range objects {
		if c, ok := o.(*v1alpha1.ClusterProviderConfig); ok {
			c.Spec.Certificates.Challenge = v1alpha1.ChallengeHTTP01
		}
	}
	return newWorld(t, append(objects, more...)...)
}

func TestHTTP01CertifiesEachHost(t *testing.T) {
	solver := &networkingv1.Ingress{
		ObjectMeta: metav1.ObjectMeta{Namespace: names.EdgeNamespace, Name: "cm-acme-http-solver-x"},
		Spec:       networkingv1.IngressSpec{Rules: []networkingv1.IngressRule{{Host: mcpHost}}},
	}
	w, mg := withHTTP01(t, solver), edge(wildcard)
	wantHosts := func(want ...string) {
		t.Helper()
		got, _, _ := unstructured.NestedStringSlice(w.get(certificateKind, names.EdgeNamespace, "acme-dev").Object, "spec", "dnsNames")
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("the Certificate's names: -want +got\n%s", diff)
		}
	}
	w.converge(mg)
	wantVerdicts(t, mg, "Exposed", "Issuing") // The solver's Ingress does not count as a host conflict.
	wantHosts(mcpHost)

	w.issue(mg)
	w.converge(mg)
	wantVerdicts(t, mg, "Exposed", "Issued")

	services("ui", "mcp")(mg)
	w.converge(mg)
	wantHosts(mcpHost, uiHost)
}

func TestHTTP01OrdersNothingForAnotherCluster(t *testing.T) {
	w, mg := withHTTP01(t), edge(wildcard, func(e *v1alpha1.Edge) { e.Spec.ForProvider.Context = "edge" })
	w.converge(mg)
	if v := mg.Status.AtProvider.Certificate; v.Reason != "NoCertificate" || !strings.Contains(v.Message, "wildcardCertificate") {
		t.Errorf("the verdict is %+v", v)
	}
	if w.exists(certificateKind, names.EdgeNamespace, "acme-dev") {
		t.Error("a certificate is ordered whose challenge nobody can answer")
	}
}

func TestAChallengeIsMappedToItsEnvironment(t *testing.T) {
	for by, name := range map[string]string{"DNS-01": "acme-dev.services.example.com", "HTTP-01": mcpHost} {
		challenge := newObject(challengeKind, names.EdgeNamespace, "c")
		challenge.Object["spec"] = map[string]any{"type": by, "dnsName": name}
		if got, _ := environmentOf(challenge); got != "acme-dev" {
			t.Errorf("%s: got %q", by, got)
		}
	}
}
