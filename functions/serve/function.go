package serve

import (
	"context"
	"fmt"
	"sort"
	"strings"
	"time"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/response"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/types/known/durationpb"
	"google.golang.org/protobuf/types/known/structpb"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/clock"

	"github.com/steading-dev/steading/apis/definitions"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// Function is the composition function. It has one composer per composite kind.
type Function struct {
	fnv1.UnimplementedFunctionRunnerServiceServer

	composers map[schema.GroupVersionKind]compose.Composer
	metrics   *Metrics
	served    *crdChecker
	// clock decides when a change counts as unprocessed, and when a result of the CRD check is outdated.
	clock clock.PassiveClock
}

// NewFunction returns a Function with the given composers.
func NewFunction(composers map[schema.GroupVersionKind]compose.Composer, m *Metrics) *Function {
	now := clock.RealClock{}
	return &Function{composers: composers, metrics: m, served: newCRDChecker(now), clock: now}
}

// RunFunction composes one composite. A composer's error becomes a fatal result, and Crossplane changes nothing.
func (f *Function) RunFunction(ctx context.Context, req *fnv1.RunFunctionRequest) (*fnv1.RunFunctionResponse, error) {
	start := time.Now()
	xr := &unstructured.Unstructured{Object: fromStruct(req.GetObserved().GetComposite().GetResource())}
	rsp := response.To(req, compose.TTLNotReady)
	composer, ok := f.composers[xr.GroupVersionKind()]
	if !ok {
		fatal(rsp, fmt.Errorf("function-steading does not compose %s; it composes %s", xr.GroupVersionKind(), f.kinds()))
		f.metrics.observe("unknown", "fatal", time.Since(start))
		return rsp, nil
	}
	in := compose.Input{Composite: xr, Children: observedChildren(req)}
	seen := f.served.check(variantOf(in), req, conditionOf(xr, steading.ConditionDefinitionsCurrent).Status == "False")
	rsp.Requirements = seen.asks
	if seen.first {
		response.SetContextKey(rsp, contextCRDsRequested, structpb.NewBoolValue(true))
		return rsp, ctxError(ctx)
	}
	outcome := f.compose(req, composer, in, seen.Verdict, rsp)
	f.metrics.observe(xr.GetKind(), outcome, time.Since(start))
	return rsp, ctxError(ctx)
}

// ctxError returns the context's error as a gRPC status.
func ctxError(ctx context.Context) error {
	if err := ctx.Err(); err != nil {
		return status.FromContextError(err).Err()
	}
	return nil
}

// compose runs the composer and writes its output into rsp. While the CRDs are outdated, all children stay unchanged. It returns the
// metric's outcome: ready, progressing, held or fatal.
func (f *Function) compose(req *fnv1.RunFunctionRequest, composer compose.Composer, in compose.Input, v definitions.Verdict, rsp *fnv1.RunFunctionResponse) string {
	if v.Holds() {
		composer = frozen(composer, v.Message)
	}
	out, err := composer.Compose(in)
	if err == nil {
		reportDefinitions(in, v, &out)
		var report generationReport
		if !v.Holds() { // An outdated CRD may not have the field.
			report = reportGeneration(req, in.Composite, out, rsp)
		}
		due := reportUnprocessed(in, &out, f.clock.Now())
		err = encode(in, out, report, rsp)
		if due > 0 && due < rsp.GetMeta().GetTtl().AsDuration() {
			rsp.GetMeta().Ttl = durationpb.New(due)
		}
	}
	switch {
	case err != nil:
		fatal(rsp, err)
		return "fatal"
	case v.Holds():
		rsp.GetMeta().Ttl = durationpb.New(mismatchTTL)
		return "held"
	case out.Ready:
		return "ready"
	default:
		return "progressing"
	}
}

// fatal fails the composite and sends a warning to its claim. Crossplane reports fatal results only on composites, which tenants may
// not read.
func fatal(rsp *fnv1.RunFunctionResponse, err error) {
	response.Warning(rsp, err).TargetCompositeAndClaim()
	response.Fatal(rsp, err)
}

// kinds returns the sorted, comma-separated composite kinds that f composes, for an error message.
func (f *Function) kinds() string {
	ks := make([]string, 0, len(f.composers))
	for gvk := range f.composers {
		ks = append(ks, gvk.Kind)
	}
	sort.Strings(ks)
	return strings.Join(ks, ", ")
}

func observedChildren(req *fnv1.RunFunctionRequest) map[string]*unstructured.Unstructured {
	children := make(map[string]*unstructured.Unstructured, len(req.GetObserved().GetResources()))
	for name, r := range req.GetObserved().GetResources() {
		children[name] = &unstructured.Unstructured{Object: fromStruct(r.GetResource())}
	}
	return children
}

// errPanic is the error that a caller receives after a panic. The stack is in the log.
var errPanic = status.Error(codes.Internal, "the function panicked: see its log")
