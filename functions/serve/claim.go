package serve

import (
	"encoding/json"
	"maps"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/fieldpath"
	"github.com/crossplane/crossplane-runtime/v2/pkg/meta"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	sdk "github.com/crossplane/function-sdk-go/request"
	"github.com/crossplane/function-sdk-go/response"
	"google.golang.org/protobuf/types/known/structpb"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// claimKey names the claim among the required resources, and its snapshot in the function context.
const claimKey = "steading.dev/claim"

// A claimSnapshot describes a claim in relation to its composite. It is the zero value if the claim does not exist.
type claimSnapshot struct {
	Generation int64 `json:"generation"`
	// SameSpec is true if the composite has the claim's spec.
	SameSpec bool `json:"sameSpec"`
	// AwaitsRevision is true if Crossplane has yet to copy the composite's composition revision to the claim's spec. That write increments
	// the claim's generation, and causes no event on the composite.
	AwaitsRevision bool             `json:"awaitsRevision"`
	Conditions     []xpv2.Condition `json:"conditions"`
}

// readClaim returns a snapshot of the composite's claim. If Crossplane has not sent the claim yet, readClaim requests it and returns false.
//
// Crossplane serves the claim from its cache, but it also watches every resource that the last response of a reconcile requires. Each write
// to the claim would then cost a reconcile and two tokens of the circuit breaker. readClaim therefore requires the claim for one call only,
// and passes the snapshot to the following calls in the function context.
func readClaim(req *fnv1.RunFunctionRequest, xr *unstructured.Unstructured, rsp *fnv1.RunFunctionResponse) (snapshot claimSnapshot, _ bool) {
	if saved, ok := sdk.GetContextKey(req, claimKey); ok {
		err := json.Unmarshal([]byte(saved.GetStringValue()), &snapshot)
		return snapshot, err == nil
	}
	sent, ok := req.GetRequiredResources()[claimKey]
	if !ok {
		requireClaim(xr, rsp)
		return snapshot, false
	}
	if items := sent.GetItems(); len(items) > 0 {
		snapshot = snapshotOf(&unstructured.Unstructured{Object: fromStruct(items[0].GetResource())}, xr)
	}
	raw, _ := json.Marshal(snapshot) //nolint:errchkjson // The conditions were read from JSON.
	response.SetContextKey(rsp, claimKey, structpb.NewStringValue(string(raw)))
	return snapshot, true
}

func requireClaim(xr *unstructured.Unstructured, rsp *fnv1.RunFunctionResponse) {
	ref, _, _ := unstructured.NestedStringMap(xr.Object, "spec", "claimRef")
	if ref["kind"] == "" {
		return
	}
	required := map[string]*fnv1.ResourceSelector{claimKey: {
		ApiVersion: ref["apiVersion"],
		Kind:       ref["kind"],
		Namespace:  new(ref["namespace"]),
		Match:      &fnv1.ResourceSelector_MatchName{MatchName: ref["name"]},
	}}
	maps.Copy(required, rsp.GetRequirements().GetResources())
	rsp.Requirements = &fnv1.Requirements{Resources: required}
}

func snapshotOf(claim, xr *unstructured.Unstructured) claimSnapshot {
	return claimSnapshot{
		Generation:     claim.GetGeneration(),
		SameSpec:       specDigest(claim) == specDigest(xr),
		AwaitsRevision: revisionOf(claim) != revisionOf(xr) && followsRevisions(xr) && !meta.IsPaused(claim),
		Conditions:     conditionsOf(claim).Conditions,
	}
}

// specDigest returns a digest of the part of a spec that a claim and its composite share.
func specDigest(u *unstructured.Unstructured) string {
	spec, _, _ := unstructured.NestedMap(u.Object, "spec")
	removeEmptyLists(spec)
	return steading.ObservedMessage(spec, nil)
}

// removeEmptyLists removes empty lists in place. Server-side apply can drop such a list from the composite when it removes the last item.
func removeEmptyLists(value any) {
	switch value := value.(type) {
	case map[string]any:
		maps.DeleteFunc(value, func(_ string, field any) bool {
			list, isList := field.([]any)
			return isList && len(list) == 0
		})
		removeEmptyLists(slices.Collect(maps.Values(value)))
	case []any:
		for _, item := range value {
			removeEmptyLists(item)
		}
	}
}

func revisionOf(u *unstructured.Unstructured) string {
	name, _, _ := unstructured.NestedString(u.Object, "spec", "compositionRevisionRef", "name")
	return name
}

func followsRevisions(xr *unstructured.Unstructured) bool {
	policy, _, _ := unstructured.NestedString(xr.Object, "spec", "compositionUpdatePolicy")
	return policy == string(xpv2.UpdateAutomatic)
}

// conditionsOf returns an object's conditions. It returns none if the object has no status.
func conditionsOf(u *unstructured.Unstructured) (status xpv2.ConditionedStatus) {
	_ = fieldpath.Pave(u.Object).GetValueInto("status.conditions", &status.Conditions)
	return status
}
