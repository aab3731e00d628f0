// Package manifests recognizes the objects that were applied from a manifest.
package manifests

import (
	"maps"
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// toolMark matches the labels and annotations that Argo CD, Flux, Helm and kubectl apply add to an object.
var toolMark = regexp.MustCompile(`^app\.kubernetes\.io/(instance|managed-by)$|(^|\.)(kubectl\.kubernetes\.io|argoproj\.io|fluxcd\.io|helm\.sh)/`)

// IsApplied reports whether an object was applied from a manifest, or has an owner. A tool may delete such an object and create it again
// without asking a user. Read the object uncached, because the cache omits managedFields.
func IsApplied(obj metav1.Object) bool {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(obj.GetLabels())), maps.Keys(obj.GetAnnotations()))
	return len(obj.GetOwnerReferences()) > 0 || slices.ContainsFunc(keys, toolMark.MatchString) ||
		slices.ContainsFunc(obj.GetManagedFields(), func(f metav1.ManagedFieldsEntry) bool {
			return f.Operation == metav1.ManagedFieldsOperationApply && f.Subresource == ""
		})
}
