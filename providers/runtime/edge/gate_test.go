package edge

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

var (
	login  = &v1alpha1.EdgeGate{Access: steading.AccessOwners}
	waking = &v1alpha1.EdgeGate{Access: steading.AccessPublic, Wake: true}
)

func (w *world) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) turnGateOn() {
	w.t.Helper()
	c := config()
	w.must(w.Get(w.t.Context(), client.ObjectKeyFromObject(c), c))
	c.Spec.Gate = &v1alpha1.GateSettings{Image: "gate:1"}
	w.must(w.Update(w.t.Context(), c))
}

// runGate simulates the Deployment controller for the gate.
func (w *world) runGate(pods int32) {
	w.t.Helper()
	d := &appsv1.Deployment{}
	w.must(w.Get(w.t.Context(), client.ObjectKey{Namespace: names.GateNamespace, Name: names.Gate}, d))
	d.Status.AvailableReplicas = pods
	w.must(w.Status().Update(w.t.Context(), d))
}

// wantWay reconciles until the Edge is up to date, and checks the reasons in its status and the namespace of the only Ingress.
func (w *world) wantWay(mg *v1alpha1.Edge, exposed, gate, namespace string) {
	w.t.Helper()
	w.converge(mg)
	all := &networkingv1.IngressList{}
	w.must(w.List(w.t.Context(), all))
	var in []string
	for _, i := range all.Items {
		in = append(in, i.Namespace)
	}
	o, reason := mg.Status.AtProvider, ""
	if o.Gate != nil {
		reason = o.Gate.Reason
	}
	if o.Exposed.Reason != exposed || reason != gate || strings.Join(in, " ") != namespace {
		w.t.Fatalf("got %+v, gate %+v and routes in %q, want %s, %s and %q", o.Exposed, o.Gate, in, exposed, gate, namespace)
	}
}

func wildcard(e *v1alpha1.Edge) { e.Spec.ForProvider.Exposure.Ingress.WildcardRecord = true }

func TestALoginIsClosedWithoutAGate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	w.absent[dnsEndpointKind] = true
	w.wantWay(mg, "Exposed", "", "acme-dev")
	w.issue(mg)
	mg.Spec.ForProvider.Gate = login
	w.wantWay(mg, "GateMissing", "GateMissing", "")
	if got := mg.Status.AtProvider.Exposed.Message; !strings.Contains(got, "set spec.gate") || !strings.Contains(got, "spec.expose.access to Public") {
		t.Errorf("the message does not name both remedies: %s", got)
	}
	w.turnGateOn()
	w.wantWay(mg, "GateDown", "GateDown", names.GateNamespace)
	w.runGate(1)
	w.wantWay(mg, "Exposed", "Gated", names.GateNamespace)
	_, encrypted, _ := unstructured.NestedSlice(w.get(ingressKind, names.GateNamespace, "acme-dev").Object, "spec", "tls")
	if !encrypted || !w.exists(secretKind, names.GateNamespace, "acme-dev-wildcard-tls") {
		t.Error("the route to the gate has no certificate")
	}
	if got := mg.Status.AtProvider.URL; got != "https://mcp.acme-dev.services.example.com" {
		t.Errorf("the link is %s", got)
	}

	door := &networkingv1.NetworkPolicy{
		ObjectMeta: metav1.ObjectMeta{Namespace: "acme-dev", Name: "mine"},
		Spec:       networkingv1.NetworkPolicySpec{Ingress: []networkingv1.NetworkPolicyIngressRule{{}}},
	}
	w.must(w.Create(t.Context(), door))
	w.wantWay(mg, "SideDoor", "SideDoor", names.GateNamespace)

	mg.Spec.ForProvider.Gate, w.writes = nil, nil
	w.wantWay(mg, "Exposed", "", "acme-dev")
	if gone, made := slices.Index(w.writes, "delete Ingress steading-gate/acme-dev"), slices.Index(w.writes, "create Ingress acme-dev/acme-edge"); gone < 0 || made < gone {
		t.Errorf("two routes had the host at once: %q", w.writes)
	}
	if w.exists(corev1.SchemeGroupVersion.WithKind("ConfigMap"), names.GateNamespace, "acme-dev") || w.exists(secretKind, names.GateNamespace, "acme-dev-wildcard-tls") {
		t.Error("the gate still has the environment's table or certificate")
	}
}

func TestWakeOnlyRoutesBypassAnUnavailableGate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	mg.Spec.ForProvider.Gate = waking
	w.wantWay(mg, "Exposed", "GateMissing", "acme-dev")
	w.turnGateOn()
	w.wantWay(mg, "Exposed", "GateDown", "acme-dev")
	w.runGate(1)
	w.wantWay(mg, "Exposed", "Gated", names.GateNamespace)
	w.runGate(0)
	w.wantWay(mg, "Exposed", "GateDown", "acme-dev")
}

func TestACredentialWithoutTheGatesPermissionsDisablesOnlyTheGate(t *testing.T) {
	w, mg := newWorld(t, environment()...), edge(wildcard)
	w.turnGateOn()
	w.e.reach = func(ctx context.Context, cluster, namespace string) (*targetNamespace, error) {
		pl, err := w.reach(ctx, cluster, namespace)
		pl.provider = interceptor.NewClient(w, interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
			return kerrors.NewForbidden(corev1.Resource("namespaces"), names.GateNamespace, errors.New("no right"))
		}})
		return pl, err
	}
	mg.Spec.ForProvider.Gate = waking
	w.wantWay(mg, "Exposed", "GateMissing", "acme-dev")
	mg.Spec.ForProvider.Gate = login
	w.wantWay(mg, "GateMissing", "GateMissing", "")
	if got := mg.Status.AtProvider.Exposed.Message; !strings.Contains(got, "no right") {
		t.Errorf("the message does not name the cause: %s", got)
	}
}

func TestOnlyThePlatformsGateGetsTheRegistryCredential(t *testing.T) {
	const others = `"other.test":{"auth":"dTpx"}`
	auths := func(entries string) string { return `{"auths":{` + entries + `}}` }
	for cluster, copied := range map[string]bool{steading.PlatformContext: true, "edge": false} {
		t.Run(cluster, func(t *testing.T) {
			source := &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: "registry"}}
			w, mg := newWorld(t, environment()...), edge(wildcard)
			mg.Spec.ForProvider.Context, mg.Spec.ForProvider.Gate = cluster, login
			c := config()
			w.must(w.Get(t.Context(), client.ObjectKeyFromObject(c), c))
			c.Spec.Gate = &v1alpha1.GateSettings{Image: "r.test/steading/gate:1"}
			c.Spec.PullSecretRef = &steading.LocalSecretReference{Name: source.Name}
			w.must(w.Update(t.Context(), c))
			want := func(credential string) {
				t.Helper()
				w.converge(mg)
				s, d := &corev1.Secret{}, &appsv1.Deployment{}
				w.must(client.IgnoreNotFound(w.Get(t.Context(), client.ObjectKey{Namespace: names.GateNamespace, Name: names.PullSecret}, s)))
				w.must(w.Get(t.Context(), client.ObjectKey{Namespace: names.GateNamespace, Name: names.Gate}, d))
				if !copied {
					credential = ""
				}
				got, refs := string(s.Data[corev1.DockerConfigJsonKey]), d.Spec.Template.Spec.ImagePullSecrets
				if got != credential || (len(refs) > 0) != (credential != "") {
					t.Errorf("got the credential %q and the references %v, want %q", got, refs, credential)
				}
			}
			want("") // The Secret does not exist yet.
			w.must(w.Create(t.Context(), source))
			for _, own := range []string{`"r.test":{"auth":"dTpw"}`, `"r.test":{"auth":"dTpy"}`} {
				source.Data = map[string][]byte{corev1.DockerConfigJsonKey: []byte(auths(others + "," + own))}
				w.must(w.Update(t.Context(), source))
				want(auths(own))
			}
			source.Data[corev1.DockerConfigJsonKey] = []byte(auths(others))
			w.must(w.Update(t.Context(), source))
			want("")
		})
	}
}
