package environment_test

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment"
)

// TestWorkloadStaysDesiredAfterFailures checks that the Workload is always emitted, because Crossplane would delete an omitted Workload together
// with its home.
func TestWorkloadStaysDesiredAfterFailures(t *testing.T) {
	run := func(in compose.Input) compose.Input {
		out, err := environment.Compose(in)
		if err != nil {
			t.Fatal(err)
		}
		return observed(t, in, out)
	}
	set := func(value string, path ...string) func(compose.Input) {
		return func(in compose.Input) { _ = unstructured.SetNestedField(in.Composite.Object, value, path...) }
	}
	for name, trouble := range map[string]func(compose.Input){
		"the Placement is lost":   func(in compose.Input) { delete(in.Children, placement) },
		"the grant is lost":       func(in compose.Input) { delete(in.Children[placement].Object, "status") },
		"an image is not granted": set("other:1", "spec", "runtime", "image"),
		"a backup is named":       set("nightly", "spec", "from", "export"),
		"the version is removed":  set("", "spec", "version"),
		"the claim only plans":    set("Planned", "spec", "state"),
	} {
		spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Version: "1", State: steading.StateStopped, Expose: mcp()}
		in := run(compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{})})
		edit(t, in, placement, func(p *runtimev1.Placement) {
			grant(p)
			g := p.Status.AtProvider.Grant
			g.Chart, g.Image, g.Workspace = nil, &steading.ChosenImage{Ref: "devops:1"}, &runtimev1.GrantedWorkspace{}
		})
		in = run(in)
		want := in.Children[workload].DeepCopy().Object["spec"]
		trouble(in)
		got := run(in).Children
		if len(got) != 2 || got[workload] == nil || !equality.Semantic.DeepEqual(want, got[workload].Object["spec"]) {
			t.Errorf("%s: got %d children and %v, want 2 and %v", name, len(got), got[workload], want)
		}
	}
}
