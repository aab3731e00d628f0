package serve

import (
	"fmt"
	"maps"
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/definitions"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// machinery lists the status fields that Crossplane writes.
var machinery = []string{"conditions", "claimConditionTypes", "connectionDetails", "lastHandledReconcileAt"}

// frozen returns a composer that keeps the status and all children unchanged. It runs c only to compute readiness. Crossplane's own Ready
// condition cannot be used for that, because it may carry a newer generation than the one it was computed for. If the claim is unready and
// has no message, the parameter why becomes its message.
func frozen(c compose.Composer, why string) compose.Composer {
	return compose.ComposerFunc(func(in compose.Input) (compose.Output, error) {
		st, _, err := unstructured.NestedMap(in.Composite.Object, "status")
		if err != nil {
			return compose.Output{}, fmt.Errorf("cannot read the status of %s %q: %w", in.Composite.GetKind(), in.Composite.GetName(), err)
		}
		for _, m := range machinery {
			delete(st, m)
		}
		would, err := c.Compose(in)
		if err != nil {
			would = compose.Output{} // On an error, treat the composite as unready.
		}
		status := map[string]any{}
		if !would.Ready {
			status["message"] = why
		}
		maps.Copy(status, st)
		out := compose.Output{Status: &unstructured.Unstructured{Object: status}, Ready: would.Ready}
		for name, child := range in.Children {
			kept, err := compose.Keep(child)
			if err != nil {
				return compose.Output{}, fmt.Errorf("cannot keep composed resource %q: %w", name, err)
			}
			out.Add(name, compose.Child{Object: kept})
		}
		return out, nil
	})
}

func conditionOf(u *unstructured.Unstructured, t xpv2.ConditionType) xpv2.Condition {
	conditions, _, _ := unstructured.NestedFieldNoCopy(u.Object, "status", "conditions")
	all, _ := conditions.([]any)
	for _, c := range all {
		m, ok := c.(map[string]any)
		if !ok || m["type"] != string(t) {
			continue
		}
		of := func(field string) string { v, _ := m[field].(string); return v }
		return xpv2.Condition{Type: t, Status: corev1.ConditionStatus(of("status")), Reason: xpv2.ConditionReason(of("reason")), Message: of("message")}
	}
	return xpv2.Condition{Type: t}
}

// reportDefinitions sets the condition DefinitionsCurrent from the result of the function's CRD check, or from the children's conditions. A
// composite that never had a mismatch does not get the condition. After a failed function call, Crossplane resets all conditions to
// Unknown, so reportDefinitions then sets the condition again.
func reportDefinitions(in compose.Input, v definitions.Verdict, out *compose.Output) {
	if !v.Holds() {
		v = mismatchOfChildren(in)
	}
	said, now := conditionOf(in.Composite, steading.ConditionDefinitionsCurrent), v.Condition()
	if !v.Holds() && (said.Status == "" || said.Status == corev1.ConditionTrue) {
		return
	}
	out.Conditions = append(out.Conditions, now)
	if v.Holds() && !said.Equal(now) {
		out.Events = append(out.Events, compose.Event{Warning: true, Reason: string(v.Reason), Message: v.Message})
	}
}

// mismatchOfChildren returns the first CRD mismatch that a child reports.
func mismatchOfChildren(in compose.Input) definitions.Verdict {
	for _, name := range slices.Sorted(maps.Keys(in.Children)) {
		if c := conditionOf(in.Children[name], steading.ConditionDefinitionsCurrent); c.Status == "False" {
			return definitions.Verdict{Reason: c.Reason, Message: c.Message}
		}
	}
	return definitions.Verdict{}
}
