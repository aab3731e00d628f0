package serve

import (
	"fmt"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/resource"
	"google.golang.org/protobuf/types/known/structpb"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// Conditions of the claims, composites and children in these tests.
const (
	isReady    = `{"type": "Ready", "status": "True", "observedGeneration": 2, "lastTransitionTime": "2020-01-01T00:00:00Z"}`
	isNotReady = `{"type": "Ready", "status": "False", "reason": "ForeignNamespace", "observedGeneration": 2}`
	wasReady   = `{"type": "Ready", "status": "True", "observedGeneration": 1}`
	hasFailed  = isNotReady + `, {"type": "HomeReady", "status": "False", "reason": "ForeignNamespace"}`
)

// A changedClaim describes a claim at generation 7, whose composite has reported generation 6.
type changedClaim struct {
	// claim, composite and child are the conditions of each object.
	claim, composite, child string
	// claimSpec contains additional fields of the claim's spec, each followed by a comma.
	claimSpec string
}

// reconcile returns the generation that the function reports, and whether it requests an early reconcile.
func (tc changedClaim) reconcile(t *testing.T, kind string) (generation float64, rechecks bool) {
	t.Helper()
	req := request(compositeOf(kind, `"compositionUpdatePolicy": "Automatic",`))
	xr := req.GetObserved().GetComposite()
	fieldsOf(xr, "metadata")["generation"] = structpb.NewNumberValue(2)
	fieldsOf(xr, "spec")["claimRef"].GetStructValue().Fields["kind"] = structpb.NewStringValue(kind[1:])
	observeWith(t, req, `{"conditions": [`+tc.child+`]}`)
	xr.Resource.Fields["status"] = structpb.NewStructValue(resource.MustStructJSON(`{"observedGeneration": 6, "conditions": [` + tc.composite + `]}`))

	c := newCrossplane()
	c.replicas(2)
	c.claim = &fnv1.Resource{Resource: resource.MustStructJSON(fmt.Sprintf(
		`{"metadata": {"generation": 7}, "spec": {%s "resourceRef": {"name": "x"}}, "status": {"conditions": [%s]}}`, tc.claimSpec, tc.claim))}
	rsp := c.compose(t, req)
	if c.watched[claimKey] != nil {
		t.Error("Crossplane watches the claim")
	}
	return fieldsOf(rsp.GetDesired().GetComposite(), "status")["observedGeneration"].GetNumberValue(), rsp.GetMeta().GetTtl().AsDuration() <= compose.TTLUnresponsive
}

// TestGenerationIsReportedWithItsResult is a regression test for fluxcd/flux2#5855.
func TestGenerationIsReportedWithItsResult(t *testing.T) {
	for name, tc := range map[string]struct {
		changedClaim
		want     float64
		rechecks bool
	}{
		"Ready":                   {changedClaim{isReady, isReady, isReady, ""}, 7, false},
		"EmptyList":               {changedClaim{isReady, isReady, isReady, `"members": [],`}, 7, false},
		"SpecNotCopiedYet":        {changedClaim{isReady, isReady, isReady, `"deletionPolicy": "Delete",`}, 6, false},
		"ChildrenNotAppliedYet":   {changedClaim{isReady, wasReady, isReady, ""}, 6, false},
		"ChildHasNotReported":     {changedClaim{isNotReady, isNotReady, wasReady, ""}, 6, false},
		"Failed":                  {changedClaim{hasFailed, hasFailed, isNotReady, ""}, 7, false},
		"FailedButClaimIsReady":   {changedClaim{isReady, hasFailed, isNotReady, ""}, 6, true},
		"ReadyButClaimHasFailure": {changedClaim{hasFailed, isReady, isReady, ""}, 6, true},
		"RevisionNotCopiedYet":    {changedClaim{isReady, isReady, isReady, `"compositionRevisionRef": {"name": "old"},`}, 7, true},
	} {
		if got, rechecks := tc.reconcile(t, steading.XTenantKind); got != tc.want || rechecks != tc.rechecks {
			t.Errorf("%s: got generation %v and recheck %t, want %v and %t", name, got, rechecks, tc.want, tc.rechecks)
		}
	}
}

func TestEveryKindReportsItsGeneration(t *testing.T) {
	for gvk := range Composers() {
		if got, _ := (changedClaim{claim: isNotReady, composite: isNotReady, child: wasReady}).reconcile(t, gvk.Kind); got != 6 {
			t.Errorf("%s reports generation %v before its child", gvk.Kind, got)
		}
		if got, _ := (changedClaim{claim: isReady, composite: isReady, child: isReady}).reconcile(t, gvk.Kind); got != 7 {
			t.Errorf("%s reports generation %v after its child", gvk.Kind, got)
		}
	}
}
