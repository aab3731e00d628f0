package environment_test

import (
	"testing"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
	"github.com/steading-dev/steading/functions/environment"
)

func TestABuilderRunsTheGrantedImageAndHasNoAddress(t *testing.T) {
	spec := steading.EnvironmentSpec{Type: steading.TypeRuntime, Builder: &steading.Builder{}, People: steading.People{Person: "ada"}, Expose: mcp()}
	in := compose.Input{Composite: composite(t, spec, steading.EnvironmentStatus{})}
	run := func() {
		out, err := environment.Compose(in)
		if err != nil {
			t.Fatal(err)
		}
		in = observed(t, in, out)
	}
	run()
	edit(t, in, placement, func(p *runtimev1.Placement) {
		asked := p.Spec.ForProvider.Request
		if !asked.Builder || asked.Version == "" {
			t.Errorf("the request is %+v", asked)
		}
		exposable(p)
		p.Status.AtProvider.Grant.Builder = &runtimev1.GrantedBuilder{Image: "buildkit:1"}
		p.Status.AtProvider.Grant.Workspace = &runtimev1.GrantedWorkspace{Digest: asked.Workspace.Digest}
	})
	run()
	edit(t, in, release, func(r *runtimev1.Release) {
		if w := r.Spec.ForProvider.Workspace; w.Builder == nil || w.Image() != "buildkit:1" {
			t.Errorf("the workspace is %+v", w)
		}
	})
	edit(t, in, boundary, func(b *runtimev1.Boundary) {
		if !b.Spec.ForProvider.Builder {
			t.Error("the namespace would refuse the pod")
		}
	})
	if len(in.Children) != 3 {
		t.Errorf("it has %d children, want no Edge", len(in.Children))
	}
}
