package client

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Argo CD marks what it applies with this annotation, or as this field manager.
const (
	ArgoTrackingID = "argocd.argoproj.io/tracking-id"
	ArgoManager    = "argocd-controller"
)

// TrackedByArgo reports whether Argo CD applies a claim's manifest.
func TrackedByArgo(claim metav1.Object) bool {
	_, tracked := claim.GetAnnotations()[ArgoTrackingID]
	return tracked || slices.ContainsFunc(claim.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == ArgoManager })
}
