package recovery

import (
	"maps"
	"reflect"
	"slices"
	"strings"
)

// A mergeRule specifies how a field of a kit's Tenant or config is combined with the live object's field. The zero value merges an object
// field by field, and uses the kit's value if the live value is missing or only a default.
type mergeRule int

const (
	// ignored fields are neither changed nor reported, because they always belong to one installation.
	ignored mergeRule = iota + 1
	// neverAdded fields are only reported, because they refer to something that the Helm chart installs.
	neverAdded
	// whole fields are added only if they are missing, because a mixture of two values would be invalid.
	whole
	// union fields are lists that get the items of both objects.
	union
	// sameBucket fields are destinations, which are merged only if they have the same location.
	sameBucket
	// alwaysFromKit fields delete data, and install sets them for a new platform. They are removed if the kit does not have them.
	alwaysFromKit
)

var mergeRules = map[string]mergeRule{
	// Tenants.
	"spec.resourceRef":            ignored,
	"spec.compositionRef":         ignored,
	"spec.compositionRevisionRef": ignored,
	"spec.owners":                 union,
	"spec.members":                union,
	"spec.viewers":                union,
	"spec.registry":               whole,
	"spec.builds":                 whole,
	"spec.backup.recipients":      union,
	"spec.backup.keepObsolete":    alwaysFromKit,
	// provider-backup.
	"spec.objectStore":            ignored,
	"spec.keysSecretRef":          ignored,
	"spec.destination":            sameBucket,
	"spec.earlierDestinations":    union,
	"spec.tenants":                union,
	"spec.recipients":             union,
	"spec.recoveryKit.recipients": union,
	// The other providers.
	"spec.agentImage":               neverAdded,
	"spec.gate.loginURL":            neverAdded,
	"spec.gate.mcp":                 neverAdded,
	"spec.platformCluster.exposure": whole,
	"spec.certificates":             whole,
	"spec.outbound":                 whole,
	"spec.classes":                  union,
	"spec.allowedImages":            union,
	"spec.allowedTargets":           union,
	"spec.keepUsageEvents":          alwaysFromKit,
}

func ruleFor(path []string) mergeRule { return mergeRules[strings.Join(path, ".")] }

// merge returns the combined value of a field, or nil if the field is absent. isDefault reports whether no user has set a live field.
func merge(path []string, saved, live any, isDefault func(path []string) bool) any {
	savedItems, _ := saved.([]any)
	liveItems, liveIsList := live.([]any)
	switch rule := ruleFor(path); {
	case rule == ignored, rule == neverAdded:
		return live
	case rule == alwaysFromKit:
		return saved
	case rule == union && liveIsList:
		return mergeItems(savedItems, liveItems)
	case rule == whole && live != nil, rule == sameBucket && live != nil && locationOf(saved) != locationOf(live):
		return live
	case saved != nil && live != nil && isDefault(path):
		return saved
	}
	savedFields, _ := saved.(map[string]any)
	liveFields, _ := live.(map[string]any)
	merged := map[string]any{}
	for _, name := range fieldNames(savedFields, liveFields) {
		if value := merge(append(slices.Clip(path), name), savedFields[name], liveFields[name], isDefault); value != nil {
			merged[name] = value
		}
	}
	switch {
	case len(merged) > 0, liveFields != nil:
		return merged
	case live == nil && len(savedFields) == 0:
		return saved
	}
	return live
}

// mergeItems returns the kit's items, followed by those that only the live list has. If both lists have an item, the live item is used.
func mergeItems(saved, live []any) []any {
	merged := slices.Clone(saved)
	for _, item := range live {
		if i := slices.IndexFunc(merged, func(other any) bool { return sameItem(item, other) }); i >= 0 {
			merged[i] = item
		} else {
			merged = append(merged, item)
		}
	}
	return merged
}

// sameItem reports whether two list items are the same value, subject, named entry or destination.
func sameItem(a, b any) bool {
	x, isObject := a.(map[string]any)
	y, _ := b.(map[string]any)
	if !isObject {
		return a == b
	}
	return x["kind"] == y["kind"] && x["namespace"] == y["namespace"] && x["name"] == y["name"] && locationOf(a) == locationOf(b)
}

// differences returns the paths of the fields in which two values differ.
func differences(path []string, a, b any) (paths []string) {
	if ruleFor(path) == ignored || reflect.DeepEqual(a, b) {
		return nil
	}
	x, _ := a.(map[string]any)
	y, _ := b.(map[string]any)
	if x == nil || y == nil {
		return []string{strings.Join(path, ".")}
	}
	for _, name := range fieldNames(x, y) {
		paths = append(paths, differences(append(slices.Clip(path), name), x[name], y[name])...)
	}
	return paths
}

func fieldNames(a, b map[string]any) []string {
	all := slices.AppendSeq(slices.Collect(maps.Keys(a)), maps.Keys(b))
	slices.Sort(all)
	return slices.Compact(all)
}
