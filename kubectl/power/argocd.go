package power

import (
	"encoding/json"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/argocd"
)

// argoSetsState reports whether the manifest that Argo CD applies sets spec.state. If it does not, Argo CD leaves the field alone.
func argoSetsState(e *steading.Environment) bool {
	for _, entry := range e.ManagedFields {
		if entry.Manager == argocd.Manager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.FieldsV1 != nil {
			return hasField(entry.FieldsV1.Raw, "f:spec", "f:state")
		}
	}
	// With client-side apply, managedFields also attributes the defaulted fields to Argo CD. Only the last-applied annotation shows whether
	// the manifest contained spec.state.
	return argocd.Tracks(e) && hasField([]byte(e.Annotations[corev1.LastAppliedConfigAnnotation]), "spec", "state")
}

func hasField(document []byte, path ...string) bool {
	var object map[string]any
	if json.Unmarshal(document, &object) != nil {
		return false
	}
	_, found, _ := unstructured.NestedFieldNoCopy(object, path...)
	return found
}
