package v1alpha1

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"

	"github.com/steading-dev/steading/apis/names"
)

// machinery lists the fields that Crossplane adds to the spec of a claim or its composite.
var machinery = []string{
	"claimRef", "compositeDeletePolicy", "compositionRef", "compositionRevisionRef", "compositionRevisionSelector", "compositionSelector",
	"compositionUpdatePolicy", "publishConnectionDetailsTo", "resourceRef", "resourceRefs", "writeConnectionSecretToRef",
}

// ObservedMessage returns the message that the condition Observed has once an environment's status reflects this spec and these
// annotations. A claim and its composite give the same message. The spec is untyped, so that a caller does not need types for all of its
// fields.
//
// Unlike status.observedGeneration, the message changes as soon as a rollout begins, and it also covers the annotation
// steading.dev/awake-until, which does not change the generation.
func ObservedMessage(spec map[string]any, annotations map[string]string) string {
	spec = maps.Clone(spec)
	for _, field := range machinery {
		delete(spec, field)
	}
	raw, _ := json.Marshal([]any{comparableJSON(spec), annotations[names.AnnotationAwakeUntil]}) //nolint:errchkjson // The data was JSON.
	return fmt.Sprintf("the status is about the spec with digest %.8x", sha256.Sum256(raw))
}

// comparableJSON removes what can differ between a claim and its composite: nulls, empty maps, and the last digits of large numbers.
func comparableJSON(value any) any {
	switch value := value.(type) {
	case map[string]any:
		fields := map[string]any{}
		for name, field := range value {
			if field = comparableJSON(field); field != nil {
				fields[name] = field
			}
		}
		if len(fields) == 0 {
			return nil
		}
		return fields
	case []any:
		items := make([]any, len(value))
		for i, item := range value {
			items[i] = comparableJSON(item)
		}
		return items
	case int64:
		return float64(value)
	default:
		return value
	}
}
