package power

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/argocd"
)

func TestArgoSetsTheStateOnlyIfTheManifestHasIt(t *testing.T) {
	for _, tc := range []struct {
		manager, applied string
		want             bool
	}{
		{argocd.Manager, `{"spec": {"state": "Running"}}`, true},
		{argocd.Manager, `{"spec": {}}`, false},
		{"kubectl-client-side-apply", `{"spec": {"state": "Running"}}`, false},
	} {
		e := &steading.Environment{}
		e.Annotations = map[string]string{corev1.LastAppliedConfigAnnotation: tc.applied}
		e.ManagedFields = []metav1.ManagedFieldsEntry{{Manager: tc.manager, Operation: metav1.ManagedFieldsOperationUpdate}}
		if argoSetsState(e) != tc.want {
			t.Errorf("%+v: got the opposite", tc)
		}
	}
}
