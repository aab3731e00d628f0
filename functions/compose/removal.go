package compose

import (
	"encoding/json"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// composedManager is the prefix of the field manager with which Crossplane applies a child. The rest of the name identifies the composite.
const composedManager = "apiextensions.crossplane.io/composed/"

// awaitsRemoval reports whether an observed child still has a field in spec.forProvider that Crossplane has applied, and that the desired
// parameters no longer contain. Only the child's managedFields distinguish such a field from a default of the API server.
func awaitsRemoval(observed *unstructured.Unstructured, want map[string]any) bool {
	var latest metav1.ManagedFieldsEntry // A child that has outlived a composite also has that composite's entry.
	for _, entry := range observed.GetManagedFields() {
		if strings.HasPrefix(entry.Manager, composedManager) && entry.FieldsV1 != nil && !entry.Time.Before(latest.Time) {
			latest = entry
		}
	}
	var applied map[string]any
	if latest.FieldsV1 == nil || json.Unmarshal(latest.FieldsV1.GetRawBytes(), &applied) != nil {
		return false
	}
	parameters, _, _ := unstructured.NestedFieldNoCopy(applied, "f:spec", "f:forProvider")
	return hasOtherField(parameters, want)
}

// hasOtherField reports whether a field set, in the format of managedFields, has a field that is missing from want. It skips the items of
// lists, because [contains] compares lists exactly.
func hasOtherField(set, want any) bool {
	members, _ := set.(map[string]any)
	wanted, _ := want.(map[string]any)
	for key, below := range members {
		name, isField := strings.CutPrefix(key, "f:")
		value, isWanted := wanted[name]
		if isField && (!isWanted || hasOtherField(below, value)) {
			return true
		}
	}
	return false
}
