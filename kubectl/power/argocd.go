package power

import (
	"encoding/json"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// ArgoTrackingID is the annotation by which Argo CD marks what it applies.
const ArgoTrackingID = "argocd.argoproj.io/tracking-id"

const argoManager = "argocd-controller"

// TrackedByArgo reports whether Argo CD applies the environment's manifest.
func TrackedByArgo(e *steading.Environment) bool {
	_, tracked := e.Annotations[ArgoTrackingID]
	return tracked || slices.ContainsFunc(e.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == argoManager })
}

// argoSetsState reports whether the manifest that Argo CD applies has spec.state. Without it, Argo CD leaves the field alone.
func argoSetsState(e *steading.Environment) bool {
	for _, entry := range e.ManagedFields {
		if entry.Manager == argoManager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.FieldsV1 != nil {
			return hasField(entry.FieldsV1.Raw, "f:spec", "f:state")
		}
	}
	// A client-side apply owns the defaults too, so only its record tells what the manifest had.
	return TrackedByArgo(e) && hasField([]byte(e.Annotations[corev1.LastAppliedConfigAnnotation]), "spec", "state")
}

func hasField(document []byte, path ...string) bool {
	var object map[string]any
	if json.Unmarshal(document, &object) != nil {
		return false
	}
	_, found, _ := unstructured.NestedFieldNoCopy(object, path...)
	return found
}
