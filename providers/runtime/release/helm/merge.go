package helm

import (
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	"k8s.io/client-go/kubernetes/scheme"
)

// mergeObjects merges two versions of an object, either of which the live object may match. The result is used as the "old" side of Helm's
// patch.
//
// The result has the fields of both versions, so that the patch removes any field that is missing from the next manifest. A field with
// conflicting values becomes nil, so that the patch always sets it. That matters for custom kinds, for which Helm does not compare with the
// live object.
func mergeObjects(a, b *unstructured.Unstructured) *unstructured.Unstructured {
	if a.GroupVersionKind() != b.GroupVersionKind() {
		return b
	}
	return &unstructured.Unstructured{Object: mergeMaps(a.Object, b.Object, fieldsOf(a))}
}

// fieldsOf returns a kind's strategic merge metadata, or nil for a custom kind.
func fieldsOf(obj *unstructured.Unstructured) strategicpatch.LookupPatchMeta {
	typed, err := scheme.Scheme.New(obj.GroupVersionKind())
	if err != nil {
		return nil
	}
	fields, err := strategicpatch.NewPatchMetaFromStruct(typed)
	if err != nil {
		return nil
	}
	return fields
}

func mergeMaps(a, b map[string]any, fields strategicpatch.LookupPatchMeta) map[string]any {
	out := make(map[string]any, len(a)+len(b))
	for _, m := range []map[string]any{a, b} {
		for k := range m {
			out[k] = mergeValues(a[k], b[k], k, fields)
		}
	}
	return out
}

// mergeValues merges one field. It returns nil if the values conflict.
func mergeValues(a, b any, key string, fields strategicpatch.LookupPatchMeta) any {
	mapA, isA := a.(map[string]any)
	mapB, isB := b.(map[string]any)
	if isA && isB || len(mapA)+len(mapB) > 0 {
		return mergeMaps(mapA, mapB, fieldsIn(key, fields))
	}
	if equality.Semantic.DeepEqual(a, b) {
		return a
	}
	listA, _ := a.([]any)
	listB, _ := b.([]any)
	if id, in, ok := itemsIn(key, fields); ok && len(listA)+len(listB) > 0 {
		return mergeLists(listA, listB, id, in)
	}
	return nil
}

// mergeLists merges two lists by the merge key id, or by value if the items are scalars.
func mergeLists(a, b []any, id string, fields strategicpatch.LookupPatchMeta) []any {
	idOf := func(item any) string {
		if m, ok := item.(map[string]any); ok {
			item = m[id]
		}
		return fmt.Sprint(item)
	}
	out, at := slices.Clone(a), map[string]int{}
	for i, item := range a {
		at[idOf(item)] = i
	}
	for _, item := range b {
		i, ok := at[idOf(item)]
		if !ok {
			out = append(out, item)
			continue
		}
		mapA, okA := out[i].(map[string]any)
		mapB, okB := item.(map[string]any)
		if okA && okB {
			out[i] = mergeMaps(mapA, mapB, fields)
		}
	}
	return out
}

// fieldsIn returns the merge metadata of a nested struct.
func fieldsIn(key string, fields strategicpatch.LookupPatchMeta) strategicpatch.LookupPatchMeta {
	if fields == nil {
		return nil
	}
	in, _, err := fields.LookupPatchMetadataForStruct(key)
	if err != nil {
		return nil
	}
	return in
}

// itemsIn returns the merge key and item metadata of a list, if its patch strategy is merge.
func itemsIn(key string, fields strategicpatch.LookupPatchMeta) (string, strategicpatch.LookupPatchMeta, bool) {
	if fields == nil {
		return "", nil, false
	}
	in, meta, err := fields.LookupPatchMetadataForSlice(key)
	if err != nil || !slices.Contains(meta.GetPatchStrategies(), "merge") {
		return "", nil, false
	}
	return meta.GetPatchMergeKey(), in, true
}
