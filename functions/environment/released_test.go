package environment_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"

	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// TestClaimsOfAnEarlierReleaseComposeTheSameObjects compares the output with the objects that commit 5527fdf composed, plus the URL
// variables of chart 0.4.0. The golden file is never regenerated, because a difference would change environments whose claims have not changed.
func TestClaimsOfAnEarlierReleaseComposeTheSameObjects(t *testing.T) {
	got := strings.Builder{}
	for _, claim := range []string{
		`{type: local-agent}`,
		`{type: runtime}`,
		`{type: runtime, version: 1.4.2, state: Planned}`,
		`{type: runtime, version: 1.4.2, state: Stopped, expose: {enabled: false}}`,
		`{type: runtime, version: 1.4.2, contextRef: {name: platform}, size: {cpu: 8, memory: 20Gi, storage: 40Gi}, docker: {enabled: true}, components: [{name: db, chart: postgres, version: 1.0.0, values: {a: 1}, valuesFrom: [{kind: Secret, name: db}]}]}`,
	} {
		spec := steading.EnvironmentSpec{State: steading.StateRunning, Expose: mcp()}
		if err := yaml.UnmarshalStrict([]byte(claim), &spec); err != nil {
			t.Fatal(err)
		}
		l := begin(t, spec)
		if spec.Version != "" {
			edit(t, l.in, placement, func(p *runtimev1.Placement) {
				exposable(p)
				g := p.Status.AtProvider.Grant
				g.Docker = spec.Docker.Enabled
				for _, c := range p.Spec.ForProvider.Request.Components {
					g.Components = append(g.Components, c.Granted(*g.Chart))
				}
			})
		}
		children := map[string]any{}
		for name, c := range l.run().out.Children {
			children[name] = c.Object
		}
		text, err := yaml.Marshal(children)
		if err != nil {
			t.Fatal(err)
		}
		got.WriteString("--- # " + claim + "\n" + string(text))
	}
	want, err := os.ReadFile("testdata/released.yaml")
	if diff := cmp.Diff(string(want), got.String()); err != nil || diff != "" {
		t.Errorf("%v: -released, +now:\n%s", err, diff)
	}
}
