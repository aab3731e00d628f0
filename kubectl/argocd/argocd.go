// Package argocd detects whether Argo CD manages a claim, and would therefore undo a change to it.
package argocd

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Argo CD marks the objects that it applies with the annotation TrackingID, or with the field manager Manager.
const (
	TrackingID = "argocd.argoproj.io/tracking-id"
	Manager    = "argocd-controller"
)

// Tracks reports whether Argo CD applies a claim's manifest.
func Tracks(claim metav1.Object) bool {
	_, tracked := claim.GetAnnotations()[TrackingID]
	return tracked || slices.ContainsFunc(claim.GetManagedFields(), func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == Manager })
}
