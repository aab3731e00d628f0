package install

import (
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/internal/ingresscontrollers"
)

// chartAnnotations renders the chart, and returns the annotations of its Ingresses by name, and those of the issuer's solver as "solver".
func chartAnnotations(t *testing.T, valuesText string) map[string]map[string]string {
	t.Helper()
	var given map[string]any
	must(t, yaml.Unmarshal([]byte(valuesText), &given))
	c, err := loader.LoadDir("../../../cluster/install")
	must(t, err)
	all, err := chartutil.ToRenderValues(c, given, chartutil.ReleaseOptions{Name: "steading"}, nil)
	must(t, err)
	files, err := engine.Render(c, all)
	must(t, err)
	found := map[string]map[string]string{}
	for _, name := range []string{"objectstore", "login", "certificates"} {
		for document := range strings.SplitSeq(files["steading/templates/"+name+".yaml"], "\n---\n") {
			var (
				o      object
				issuer clusterIssuer
			)
			must(t, yaml.Unmarshal([]byte(document), &o))
			switch o.Kind {
			case "Ingress":
				found[o.Name] = o.Annotations
			case "ClusterIssuer":
				must(t, yaml.Unmarshal([]byte(document), &issuer))
				found["solver"] = issuer.Spec.ACME.Solvers[0].HTTP01.Ingress.Template.Annotations
			}
		}
	}
	return found
}

// TestChartAppliesEachControllersAnnotations keeps the chart's templates consistent with the table of controllers.
func TestChartAppliesEachControllersAnnotations(t *testing.T) {
	for _, c := range ingresscontrollers.All {
		if c.IngressID == "" {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			got := chartAnnotations(t, behind(c.IngressID).values(t, behindController+" --version 0.10.0 --https acme --object-store"))
			if len(got) != 3 {
				t.Fatalf("got %v, want two Ingresses and a solver", got)
			}
			for _, l := range c.Limits {
				onRoutes := l.Automatic && l.Place == ingresscontrollers.InAnnotations
				for name, want := range map[string]bool{"steading-store": onRoutes, "steading-login": onRoutes, "solver": l.OnSolver} {
					if value, has := got[name][l.Setting]; has != want || has && value != l.Value {
						t.Errorf("%s has %v, want having %s to be %t", name, got[name], l.Setting, want)
					}
				}
			}
		})
	}
}
