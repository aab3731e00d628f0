package serve

import (
	"encoding/json"
	"slices"
	"sync"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	sdk "github.com/crossplane/function-sdk-go/request"
	"google.golang.org/protobuf/types/known/structpb"
	extv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"

	"github.com/steading-dev/steading/apis/definitions"
	enginev1 "github.com/steading-dev/steading/apis/engine/v1alpha1"
	forgejov1 "github.com/steading-dev/steading/apis/forgejo/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// software is the name of this binary in messages about outdated CRDs.
const software = "function-steading"

// How long the result of a CRD check is cached. mismatchTTL applies after a mismatch, and checkTTL otherwise.
const (
	checkTTL    = 5 * time.Minute
	mismatchTTL = 30 * time.Second
)

// contextCRDsRequested is set in the function context when the previous call requested the CRDs.
const contextCRDsRequested = "steading.dev/definitions-asked"

// requiredKinds maps a composite's kind to the kinds whose CRDs must be current: its own, its claim's and its children's.
var requiredKinds = map[schema.GroupVersionKind][]definitions.Kind{
	steading.GroupVersion.WithKind(steading.XTenantKind): append(
		definitions.Of(steading.GroupVersion, steading.XTenantKind, steading.TenantKind),
		definitions.Of(runtimev1.GroupVersion, runtimev1.HomeKind)...),
	steading.GroupVersion.WithKind(steading.XContextKind): append(
		definitions.Of(steading.GroupVersion, steading.XContextKind, steading.ContextKind),
		definitions.Of(runtimev1.GroupVersion, runtimev1.ClusterKind)...),
	steading.GroupVersion.WithKind(steading.XEnvironmentKind): append(
		definitions.Of(steading.GroupVersion, steading.XEnvironmentKind, steading.EnvironmentKind),
		definitions.Of(runtimev1.GroupVersion, runtimev1.PlacementKind, runtimev1.BoundaryKind, runtimev1.ReleaseKind, runtimev1.EdgeKind)...),
	steading.GroupVersion.WithKind(steading.XRunnerPoolKind): append(
		definitions.Of(steading.GroupVersion, steading.XRunnerPoolKind, steading.RunnerPoolKind),
		definitions.Of(forgejov1.GroupVersion, forgejov1.RunnerKind)...),
	machineContext: append(
		definitions.Of(steading.GroupVersion, steading.XContextKind, steading.ContextKind),
		definitions.Of(enginev1.GroupVersion, enginev1.EngineNodeKind, enginev1.WorkloadKind)...),
	machineEnvironment: slices.Concat(
		definitions.Of(steading.GroupVersion, steading.XEnvironmentKind, steading.EnvironmentKind),
		definitions.Of(runtimev1.GroupVersion, runtimev1.PlacementKind), definitions.Of(enginev1.GroupVersion, enginev1.WorkloadKind)),
}

// Keys in requiredKinds for the Contexts and Environments that use a machine. They are checked separately, so that all other composites
// work without provider-engine.
var (
	machineContext     = enginev1.GroupVersion.WithKind(enginev1.EngineNodeKind)
	machineEnvironment = enginev1.GroupVersion.WithKind(enginev1.WorkloadKind)
)

// variantOf returns a composite's key in requiredKinds.
func variantOf(in compose.Input) schema.GroupVersionKind {
	if _, ok, _ := unstructured.NestedFieldNoCopy(in.Composite.Object, "spec", "machine"); ok {
		return machineContext
	}
	for _, child := range in.Children {
		if child.GetKind() == enginev1.WorkloadKind {
			return machineEnvironment
		}
	}
	return in.Composite.GroupVersionKind()
}

// crdChecker checks that the installed CRDs match this build. A function has no API client, so it requests the CRDs as required resources,
// and Crossplane calls it again with them. Crossplane also watches required resources, so a frozen composite is reconciled as soon as a
// CRD changes.
//
// Required schemas would be cheaper. But if Crossplane reads a schema just before the API server publishes a change, it caches the old
// one for up to an hour.
type crdChecker struct {
	clock clock.PassiveClock

	mu       sync.Mutex
	verdicts map[schema.GroupVersionKind]cachedResult
}

type cachedResult struct {
	definitions.Verdict
	at time.Time
}

func newCRDChecker(c clock.PassiveClock) *crdChecker {
	return &crdChecker{clock: c, verdicts: map[schema.GroupVersionKind]cachedResult{}}
}

// A crdCheckResult is the result of the CRD check for one call.
type crdCheckResult struct {
	definitions.Verdict
	// asks lists the CRDs to request from Crossplane.
	asks *fnv1.Requirements
	// first is true if the check cannot be completed until Crossplane sends the CRDs in asks.
	first bool
}

// check checks the CRDs that a composite kind requires. marked is true if the composite already reports outdated CRDs, which another
// replica may have found. A cached result then expires sooner.
func (s *crdChecker) check(kind schema.GroupVersionKind, req *fnv1.RunFunctionRequest, marked bool) crdCheckResult {
	kinds := requiredKinds[kind]
	if len(kinds) == 0 || !slices.Contains(req.GetMeta().GetCapabilities(), fnv1.Capability_CAPABILITY_REQUIRED_RESOURCES) {
		return crdCheckResult{} // The CRDs cannot be checked.
	}
	found, shown := findingsIn(req, kinds)
	_, asked := sdk.GetContextKey(req, contextCRDsRequested)
	switch {
	case shown:
		v := evaluateFindings(found)
		s.storeResult(kind, v)
		if v.Holds() || asked {
			// Return the same requirements again, which signals to Crossplane that nothing more is needed. Another replica may have
			// returned them in the previous call, so the response must not depend on this replica's cache.
			return crdCheckResult{Verdict: v, asks: crdRequirements(kinds)}
		}
		// Crossplane sent the CRDs only because an earlier reconcile required them. They are current, so stop requesting them.
		return crdCheckResult{}
	case s.recentlyPassed(kind, marked):
		return crdCheckResult{}
	default:
		return crdCheckResult{asks: crdRequirements(kinds), first: true}
	}
}

// evaluateFindings combines the findings into one result. If even the composite's own CRD (the first finding) is absent, the caller is
// rendering offline, and the check passes.
func evaluateFindings(found []definitions.Finding) definitions.Verdict {
	if found[0].Absent {
		return definitions.Verdict{}
	}
	return definitions.Judge(software, found...)
}

// recentlyPassed reports whether a recent check passed.
func (s *crdChecker) recentlyPassed(kind schema.GroupVersionKind, marked bool) bool {
	holds := checkTTL
	if marked {
		holds = mismatchTTL
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	v, ok := s.verdicts[kind]
	return ok && !v.Holds() && s.clock.Since(v.at) < holds
}

func (s *crdChecker) storeResult(kind schema.GroupVersionKind, v definitions.Verdict) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.verdicts[kind] = cachedResult{v, s.clock.Now()}
}

// crdRequirements returns the requirements for the CRDs of kinds.
func crdRequirements(kinds []definitions.Kind) *fnv1.Requirements {
	r := &fnv1.Requirements{Resources: make(map[string]*fnv1.ResourceSelector, len(kinds))}
	for _, k := range kinds {
		r.Resources[k.Definition] = &fnv1.ResourceSelector{
			ApiVersion: extv1.SchemeGroupVersion.String(), Kind: "CustomResourceDefinition",
			Match: &fnv1.ResourceSelector_MatchName{MatchName: k.Definition},
		}
	}
	return r
}

// findingsIn compares kinds with the CRDs in a request. It returns false unless Crossplane looked up all of them.
func findingsIn(req *fnv1.RunFunctionRequest, kinds []definitions.Kind) ([]definitions.Finding, bool) {
	var found []definitions.Finding
	for _, k := range kinds {
		shown, ok := req.GetRequiredResources()[k.Definition]
		if !ok {
			return nil, false
		}
		f := k.Find(nil)
		if items := shown.GetItems(); len(items) > 0 {
			crd := &extv1.CustomResourceDefinition{}
			if decode(items[0].GetResource(), crd) == nil {
				f = k.Find(crd)
			}
		}
		found = append(found, f)
	}
	return found, true
}

func decode(shown *structpb.Struct, to any) error {
	raw, err := shown.MarshalJSON()
	if err != nil {
		return err
	}
	return json.Unmarshal(raw, to)
}
