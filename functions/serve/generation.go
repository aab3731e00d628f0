package serve

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/internal/claimstatus"
)

// A generationReport is the value of status.observedGeneration in a response.
type generationReport struct {
	// generation is nil if the status does not get the field.
	generation *int64
	// recheck is true if the generation will change after a write to the claim. Such a write triggers no reconcile of the composite.
	recheck bool
}

// reportGeneration returns the claim's generation once the output is the result of that generation, and the previous value until then.
//
// Readers cannot use the generations of a claim's conditions, because Crossplane puts the claim's new generation on the conditions that
// were computed before the change.
func reportGeneration(req *fnv1.RunFunctionRequest, xr *unstructured.Unstructured, out compose.Output, rsp *fnv1.RunFunctionResponse) (report generationReport) {
	if !slices.Contains(req.GetMeta().GetCapabilities(), fnv1.Capability_CAPABILITY_REQUIRED_RESOURCES) {
		return report
	}
	previous, found, _ := unstructured.NestedInt64(xr.Object, "status", "observedGeneration")
	if found || out.Ready { // Without the field, Flux would rely on Ready alone.
		report.generation = &previous
	}
	// Wait for one complete reconcile, which also applies the spec to the children that readiness does not depend on.
	current := conditionsOf(xr)
	if out.InProgress || current.GetCondition(xpv2.TypeReady).ObservedGeneration < xr.GetGeneration() {
		return report
	}
	claim, ok := readClaim(req, xr, rsp)
	switch {
	case !ok, !claim.SameSpec:
	case claim.Generation != previous && (contradicts(current.Conditions, out) || contradicts(claim.Conditions, out)):
		report.recheck = true
	default:
		report.generation = &claim.Generation
		report.recheck = claim.AwaitsRevision
	}
	return report
}

// contradicts reports whether stored conditions show a success or a failure that the output does not have. Crossplane writes the fields of
// a status before its conditions, so for a moment a new generation would appear together with the result of an earlier spec.
func contradicts(stored []xpv2.Condition, out compose.Output) bool {
	return slices.ContainsFunc(stored, func(c xpv2.Condition) bool {
		if c.Status == corev1.ConditionTrue {
			return c.Type == xpv2.TypeReady && !out.Ready
		}
		replaced := slices.ContainsFunc(out.Conditions, func(next xpv2.Condition) bool { return next.Type == c.Type && next.Reason != c.Reason })
		return replaced && claimstatus.Of(c.Reason).Function == claimstatus.Failure
	})
}
