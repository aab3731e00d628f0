package inventorymetrics

import (
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus/testutil"
	"github.com/prometheus/common/expfmt"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestTenantsAndTheirWorkloadsAreCounted(t *testing.T) {
	named := func(name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: names.SystemNamespace, Name: name}
	}
	release := func(name string, component *v1alpha1.ReleaseComponent, state v1alpha1.ReleaseState) *v1alpha1.Release {
		r := &v1alpha1.Release{ObjectMeta: named(name)}
		r.Spec.ForProvider.Identity.Tenant, r.Spec.ForProvider.Component, r.Status.AtProvider.State = "acme", component, state
		return r
	}
	updater := &v1alpha1.Updater{ObjectMeta: named("acme-dev")}
	updater.Spec.ForProvider.Identity.Tenant = "acme"
	updater.Status.AtProvider.Parts = []v1alpha1.UpdatedPart{{PartUpdate: steading.PartUpdate{State: steading.UpdateFailed}}}
	edge := &v1alpha1.Edge{ObjectMeta: named("acme-dev")}
	edge.Spec.ForProvider.Identity.Tenant = "acme"
	edge.Spec.ForProvider.Gate = &v1alpha1.EdgeGate{}
	edge.Status.AtProvider.Gate = &v1alpha1.Verdict{Reason: string(steading.ReasonGateDown)}
	emptied := release("emptied", nil, v1alpha1.ReleaseDeployed)
	emptied.Status.AtProvider.Volumes = &v1alpha1.VolumeRecord{Claims: []v1alpha1.RecordedVolume{{Name: "home"}, {Name: "data", Fate: v1alpha1.VolumeGone}}}
	scheme, chart := runtime.NewScheme(), &v1alpha1.ReleaseComponent{}
	if err := v1alpha1.AddToScheme(scheme); err != nil {
		t.Fatal(err)
	}
	cache := fake.NewClientBuilder().WithScheme(scheme).WithObjects(
		&v1alpha1.Home{ObjectMeta: named("acme")}, &v1alpha1.Home{ObjectMeta: named("globex")}, updater, release("runtime", nil, v1alpha1.ReleaseFailed),
		release("a", chart, v1alpha1.ReleaseFailed), release("b", chart, v1alpha1.ReleaseFailed), release("c", chart, ""),
		emptied, edge, &v1alpha1.Edge{ObjectMeta: named("acme-direct")},
	).Build()
	got, err := testutil.CollectAndFormat(collector{cache}, expfmt.TypeTextPlain,
		"steading_tenants", "steading_components", "steading_updates", "steading_gated_environments", "steading_lost_volumes")
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{
		"steading_tenants 2", `steading_components{state="Failed",tenant="acme"} 2`, `steading_components{state="Deploying",tenant="acme"} 1`,
		`steading_updates{state="Failed",tenant="acme"} 1`, `steading_gated_environments{reason="GateDown",tenant="acme"} 1`,
		`steading_lost_volumes{state="Gone",tenant="acme"} 1`,
	} {
		if !strings.Contains(string(got), "\n"+want+"\n") {
			t.Errorf("%s is missing in:\n%s", want, got)
		}
	}
}
