package gitops

import (
	"encoding/json"
	"maps"
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// maxValue is the length of the longest value that a warning prints.
const maxValue = 300

// A Change is a new value for one field of a claim. A list counts as one field.
type Change struct {
	// Path is the field's name, such as spec.state.
	Path string
	// Value is decoded JSON. It is nil if the field is removed.
	Value any
}

// String returns the change as an instruction.
func (c Change) String() string {
	raw, err := json.Marshal(c.Value)
	switch {
	case c.Value == nil || string(raw) == "[]":
		return "remove " + c.Path
	case err != nil || len(raw) > maxValue:
		return "change " + c.Path
	default:
		return "set " + c.Path + " to " + string(raw)
	}
}

// Undone returns the changes from before to after that the next sync of a claim would undo. Both are decoded JSON of the claim, or of the
// same part of it.
func Undone(claim metav1.Object, before, after map[string]any) []Change {
	tool := ToolOf(claim)
	if tool == None {
		return nil
	}
	if owned := appliedFields(claim, tool); len(owned) > 0 {
		return undoneByServerSideApply("", owned, before, after)
	}
	// With client-side apply, managedFields also attributes the defaulted fields to Argo CD. Only the last-applied annotation shows which
	// fields the manifest contained.
	return undoneByClientSideApply("", decode([]byte(claim.GetAnnotations()[corev1.LastAppliedConfigAnnotation])), before, after)
}

// appliedFields returns the fields that the next server-side apply of a tool would set, in the format of managedFields.
func appliedFields(claim metav1.Object, tool Tool) map[string]any {
	owned := map[string]any{}
	for _, entry := range claim.GetManagedFields() {
		isApplied := managers[entry.Manager] == tool && entry.Operation == metav1.ManagedFieldsOperationApply
		if (isApplied || tool == Flux && entry.Manager == overrideManager) && entry.FieldsV1 != nil {
			owned = union(owned, decode(entry.FieldsV1.GetRawBytes()))
		}
	}
	return owned
}

// union adds the members of a field set to another field set, and returns that set.
func union(set map[string]any, other any) map[string]any {
	members, _ := other.(map[string]any)
	for key, member := range members {
		below, isPresent := set[key].(map[string]any)
		if !isPresent {
			below = map[string]any{}
		}
		set[key] = union(below, member)
	}
	return set
}

// undoneByClientSideApply returns the changes of the values in a manifest. A client-side apply replaces a custom resource's lists as a
// whole.
func undoneByClientSideApply(path string, manifest, before, after any) (undone []Change) {
	fields, isObject := manifest.(map[string]any)
	if !isObject {
		if reflect.DeepEqual(before, after) || reflect.DeepEqual(manifest, after) {
			return nil
		}
		return []Change{{Path: path, Value: after}}
	}
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		undone = append(undone, undoneByClientSideApply(join(path, name), fields[name], field(before, name), field(after, name))...)
	}
	return undone
}

// undoneByServerSideApply returns the changes of the values that a field manager owns. owned is in the format of managedFields. An apply
// keeps the list items that other managers have added.
func undoneByServerSideApply(path string, owned, before, after any) (undone []Change) {
	members, _ := owned.(map[string]any)
	if len(members) == 0 && !reflect.DeepEqual(before, after) {
		return []Change{{Path: path, Value: after}}
	}
	for _, key := range slices.Sorted(maps.Keys(members)) {
		switch kind, name, _ := strings.Cut(key, ":"); kind {
		case "f":
			undone = append(undone, undoneByServerSideApply(join(path, name), members[key], field(before, name), field(after, name))...)
		case "k", "v":
			if len(undoneByServerSideApply(path, members[key], item(before, name), item(after, name))) > 0 {
				return []Change{{Path: path, Value: after}}
			}
		}
	}
	return undone
}

// item returns the item of a list that a key of managedFields selects, or nil. The key is JSON: the key fields of an object, or a value of
// a set.
func item(list any, key string) any {
	items, _ := list.([]any)
	want := decode([]byte(key))
	for _, candidate := range items {
		if matches(candidate, want) {
			return candidate
		}
	}
	return nil
}

func matches(candidate, key any) bool {
	fields, isObject := key.(map[string]any)
	if !isObject {
		return reflect.DeepEqual(candidate, key)
	}
	for name, value := range fields {
		if !reflect.DeepEqual(field(candidate, name), value) {
			return false
		}
	}
	return true
}

func field(object any, name string) any {
	fields, _ := object.(map[string]any)
	return fields[name]
}

func join(path, name string) string { return strings.TrimPrefix(path+"."+name, ".") }

// decode returns decoded JSON. It returns an empty object for anything else, such as a missing annotation.
func decode(raw []byte) (value any) {
	if json.Unmarshal(raw, &value) != nil {
		return map[string]any{}
	}
	return value
}
