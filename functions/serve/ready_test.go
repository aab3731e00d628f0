package serve

import (
	"fmt"
	"testing"

	fnv1 "github.com/crossplane/function-sdk-go/proto/v1"
	"github.com/crossplane/function-sdk-go/resource"
	"google.golang.org/protobuf/types/known/structpb"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

func respond(t *testing.T, req *fnv1.RunFunctionRequest) *fnv1.State {
	t.Helper()
	rsp, err := function().RunFunction(t.Context(), req)
	if err != nil || rsp.GetDesired().GetComposite() == nil {
		t.Fatalf("nothing is desired: %v, %v", err, rsp.GetResults())
	}
	return rsp.GetDesired()
}

// observeWith adds the desired children to the request, each with this status.
func observeWith(t *testing.T, req *fnv1.RunFunctionRequest, status string) {
	t.Helper()
	req.Observed.Resources = respond(t, req).GetResources()
	for _, r := range req.GetObserved().GetResources() {
		r.Resource.Fields["status"] = structpb.NewStructValue(resource.MustStructJSON(status))
		fieldsOf(r, "metadata")["generation"] = structpb.NewNumberValue(2)
	}
}

func fieldsOf(r *fnv1.Resource, part string) map[string]*structpb.Value {
	return r.GetResource().GetFields()[part].GetStructValue().GetFields()
}

func compositeOf(kind, spec string) string {
	namespace := "tenant-acme"
	if kind == steading.XTenantKind {
		namespace = "steading-system"
	}
	return fmt.Sprintf(`{"apiVersion": "steading.dev/v1alpha1", "kind": %q, "metadata": {"name": "x", "uid": "1", "resourceVersion": "42"},
	  "spec": {%s "claimRef": {"namespace": %q, "name": "dev"}}}`, kind, spec, namespace)
}

// TestStatusIsForTheObservedVersion is a regression test for crossplane#7062.
func TestStatusIsForTheObservedVersion(t *testing.T) {
	for gvk := range Composers() {
		xr := respond(t, request(compositeOf(gvk.Kind, ""))).GetComposite()
		if got := fieldsOf(xr, "metadata")["resourceVersion"].GetStringValue(); got != "42" {
			t.Errorf("%s: the status is for version %q, want 42", gvk.Kind, got)
		}
	}
}

func TestNoClaimWaitsWithoutAReason(t *testing.T) {
	const good = `"atProvider": {"guarded": true, "decidedGeneration": 2, "grant": {}},
	  "conditions": [{"type": "QueueWatched", "status": "True"}, {"type": "RunnersMade", "status": "True"}, `
	for name, status := range map[string]string{
		"Absent":          "",
		"Silent":          `{}`,
		"NoMessage":       `{` + good + `{"type": "Ready", "status": "False", "reason": "Creating"}]}`,
		"OlderGeneration": `{` + good + `{"type": "Ready", "status": "True", "observedGeneration": 1}]}`,
		"Paused":          `{` + good + `{"type": "Synced", "status": "False", "reason": "ReconcilePaused"}]}`,
	} {
		for gvk := range Composers() {
			t.Run(gvk.Kind+"/"+name, func(t *testing.T) {
				req := request(compositeOf(gvk.Kind, ""))
				if status != "" {
					observeWith(t, req, status)
				}
				xr := respond(t, req).GetComposite()
				if xr.GetReady() != fnv1.Ready_READY_FALSE || fieldsOf(xr, "status")["message"].GetStringValue() == "" {
					t.Errorf("got %v, want it not ready, with a message", xr)
				}
			})
		}
	}
}

func TestLargeNumbersDoNotKeepAClaimWaiting(t *testing.T) {
	for _, n := range []string{"10000000", "9007199254740993", "-1152921504606846977", "9223372036854775807", "1e30", "0.1"} {
		req := request(compositeOf(steading.XEnvironmentKind, `"components": [{"name": "a", "chart": "a", "version": "1.0.0", "values": {"n": [`+n+`]}}],`))
		observeWith(t, req, `{"atProvider": {"decidedGeneration": 2, "grant": {}}, "conditions": [{"type": "Ready", "status": "True"}]}`)
		if xr := respond(t, req).GetComposite(); xr.GetReady() != fnv1.Ready_READY_TRUE {
			t.Errorf("with %s it is not ready: %v", n, xr)
		}
	}
}
