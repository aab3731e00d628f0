package recovery

import (
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// The field managers of the kubectl plugin, and of kubectl annotate.
const (
	pluginManager   = "kubectl-steading"
	annotateManager = "kubectl-annotate"
)

// A fieldSet is a node of the FieldsV1 tree in metadata.managedFields.
type fieldSet map[string]fieldSet

// covers reports whether the set contains the field, a part of the field, or an atomic object around the field.
func (s fieldSet) covers(path []string) bool {
	if len(path) == 0 {
		return true
	}
	child, found := s["f:"+path[0]]
	return found && (len(child) == 0 || child.covers(path[1:]))
}

// managersOf returns the field managers that have set a field.
func managersOf(o *unstructured.Unstructured, path ...string) (managers []string) {
	for _, entry := range o.GetManagedFields() {
		var set fieldSet
		if entry.FieldsV1 != nil && json.Unmarshal(entry.FieldsV1.GetRawBytes(), &set) == nil && set.covers(path) {
			managers = append(managers, entry.Manager)
		}
	}
	return managers
}

// defaultsOf returns a function that reports whether a field of the object has a default value that no user chose. A default of the schema
// has no field manager after a server-side apply. In a Tenant, the values that install generates are defaults too.
func defaultsOf(o *unstructured.Unstructured) func(path []string) bool {
	tracked := len(o.GetManagedFields()) > 0
	isUser := func(manager string) bool { return manager != pluginManager || o.GroupVersionKind() != tenantKind }
	return func(path []string) bool {
		return tracked && len(path) > 1 && !slices.ContainsFunc(managersOf(o, path...), isUser)
	}
}
