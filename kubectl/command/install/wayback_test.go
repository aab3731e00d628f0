package install

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func TestASavedTenantKeepsTheOperatorsLabelsAndAnnotations(t *testing.T) {
	want := metav1.ObjectMeta{
		Namespace: names.SystemNamespace, Name: "acme", Labels: map[string]string{"cost": "42"}, Annotations: map[string]string{"example.com/contact": "ada"},
	}
	live := steading.Tenant{ObjectMeta: *want.DeepCopy()}
	live.UID = "old"
	for _, key := range []string{"steading.dev/recovered-at", "crossplane.io/paused", corev1.LastAppliedConfigAnnotation} {
		live.Annotations[key] = "state"
	}
	at := &cluster{}
	at.tenants = append(at.tenants, live)
	if diff := cmp.Diff(want, at.savedTenants()[0].Metadata); diff != "" {
		t.Errorf("-want, +got:\n%s", diff)
	}
}
