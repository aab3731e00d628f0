package caller

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Argo CD marks what it applies with this annotation, or as this field manager.
const (
	ArgoTrackingID = "argocd.argoproj.io/tracking-id"
	ArgoManager    = "argocd-controller"
)

// TrackedByArgo reports whether Argo CD applies the environment's manifest.
func TrackedByArgo(e *steading.Environment) bool {
	_, tracked := e.Annotations[ArgoTrackingID]
	return tracked || slices.ContainsFunc(e.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == ArgoManager })
}
