package crossplane

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/functions/serve"
	"github.com/steading-dev/steading/local"
	"github.com/steading-dev/steading/test/harness"
)

// top is the root of the source tree.
const top = "../../.."

// placeholders fills in the examples' placeholders, as make up does. The values do not matter here.
var placeholders = strings.NewReplacer("${EDGE_ADDRESS}", "203.0.113.7:6443", "${EDGE_CA}", "UEVN", "${EDGE_CERTIFICATE}", "UEVN", "${EDGE_KEY}", "UEVN")

// examples returns all examples of Steading's kinds in the source tree, as YAML: those of make up, of the packages, and of the
// documentation.
func examples(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{"cluster/examples/*.yaml", "docs/examples/*.yaml", "package/*/examples/*.yaml"} {
		for _, path := range glob(t, pattern) {
			objects, err := local.ReadObjects(path)
			if err != nil {
				t.Fatal(err)
			}
			for _, o := range objects {
				all = append(all, ours(t, o)...)
			}
		}
	}
	for _, path := range append(glob(t, "docs/*/*.md"), filepath.Join(top, "README.md")) {
		all = append(all, inPage(t, path)...)
	}
	return all
}

// manifest matches a manifest of one of our kinds in a documentation page.
var manifest = regexp.MustCompile(`(?m)^apiVersion: (?:(?:backup|engine|forgejo|runtime)\.)?steading\.dev/v1alpha1\n(?:[ a-z-].*\n)+`)

// substituted matches the values that the user's shell substitutes when applying a manifest.
var substituted = regexp.MustCompile(`(server|caBundle): \$\(.*\)`)

func inPage(t *testing.T, path string) (all []string) {
	t.Helper()
	raw, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range manifest.FindAllString(string(raw), -1) {
		m = substituted.ReplaceAllStringFunc(m, func(s string) string {
			if strings.HasPrefix(s, "server") {
				return "server: https://203.0.113.7:6443"
			}
			return "caBundle: UEVN"
		})
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(m), &o.Object); err != nil {
			t.Fatalf("%s: %v\n%s", path, err, m)
		}
		all = append(all, ours(t, o)...)
	}
	return all
}

// ours returns the object as YAML, if it has one of our kinds.
func ours(t *testing.T, o *unstructured.Unstructured) []string {
	t.Helper()
	if !strings.HasSuffix(o.GroupVersionKind().Group, "steading.dev") {
		return nil
	}
	return []string{placeholders.Replace(inYAML(t, o.Object))}
}

func inYAML(t *testing.T, v any) string {
	t.Helper()
	raw, err := yaml.Marshal(v)
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(top, pattern))
	if err != nil || len(paths) == 0 {
		t.Fatalf("no files %s: %v", pattern, err)
	}
	return paths
}

// validate validates objects against this tree's definitions with Crossplane's CLI, and returns its output.
func validate(t *testing.T, objects string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "objects.yaml")
	if err := os.WriteFile(file, []byte(objects), 0o600); err != nil {
		t.Fatal(err)
	}
	// Provide Crossplane's own CRDs in a cache. The CLI would otherwise fetch them from Crossplane's image.
	cache := t.TempDir()
	if err := os.CopyFS(filepath.Join(cache, "crossplane@v2.4.0"), os.DirFS(built(t).Asset(local.Crossplane, "cluster/crds"))); err != nil {
		t.Fatal(err)
	}
	extensions := strings.Join([]string{filepath.Join(top, "xrds"), filepath.Join(top, "package/provider-backup/crds"), filepath.Join(top, "package/provider-engine/crds"), filepath.Join(top, "package/provider-forgejo/crds"), filepath.Join(top, "package/provider-runtime/crds")}, ",")
	return crank(t, "resource", "validate", extensions, file, "--error-on-missing-schemas", "--cache-dir="+cache, "--crossplane-image=crossplane:v2.4.0")
}

// TestExamplesAreValid validates the examples with Crossplane's CLI.
func TestExamplesAreValid(t *testing.T) {
	all := examples(t)
	said := validate(t, strings.Join(all, "\n---\n"))
	if n := strings.Count(said, "[✓]"); n != len(all) || n < 20 {
		t.Errorf("%d of %d are valid:\n%s", n, len(all), said)
	}
}

// composedOf maps each kind of claim to the kind line of the first resource that it composes.
var composedOf = map[string]string{"Tenant": "kind: Home", "Context": "kind: Cluster", "Environment": "kind: Placement", "RunnerPool": "kind: Runner"}

// TestCompositionsRender renders an example of each kind of claim with Crossplane's CLI, and validates the result.
func TestCompositionsRender(t *testing.T) {
	functions := filepath.Join(t.TempDir(), "functions.yaml")
	content := fmt.Sprintf("apiVersion: pkg.crossplane.io/v1\nkind: Function\nmetadata:\n  name: function-steading\n  annotations:\n"+
		"    render.crossplane.io/runtime: Development\n    render.crossplane.io/runtime-development-target: dns:///%s\nspec:\n  package: example.org/function-steading:v1\n", serving(t))
	if err := os.WriteFile(functions, []byte(content), 0o600); err != nil {
		t.Fatal(err)
	}
	var rendered []string
	eachClaim(t, func(t *testing.T, kind string, claim *unstructured.Unstructured) {
		t.Helper()
		xr := filepath.Join(t.TempDir(), "xr.yaml")
		if err := os.WriteFile(xr, []byte(compositeOf(t, claim)), 0o600); err != nil {
			t.Fatal(err)
		}
		singular := strings.ToLower(kind)
		out := crank(t, "render", xr, filepath.Join(top, "compositions", singular+".yaml"), functions, "--xrd="+filepath.Join(top, "xrds", singular+".yaml"), "--include-full-xr", renderEngine(t))
		if want := firstComposed(claim); !strings.Contains(out, want) {
			t.Errorf("it renders no %q:\n%s", want, out)
		}
		rendered = append(rendered, out)
	})
	validate(t, strings.Join(rendered, "\n"))
}

func TestRenderAsDocumented(t *testing.T) {
	commands := harness.Documented(t, filepath.Join(top, "docs/operate/crossplane.md"), "## Render without a cluster")
	args := strings.Fields(commands[3])[1:]
	args = append(args, "--function-annotations=render.crossplane.io/runtime-development-target=dns:///"+serving(t))
	args = slices.DeleteFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "--crossplane-binary=") })
	args = append(args, renderEngine(t))
	t.Chdir(top)
	if out := crank(t, args...); !strings.Contains(out, "kind: Placement") || strings.Contains(out, "kind: Release") {
		t.Errorf("want only a Placement:\n%s", out)
	}
}

// renderEngine returns the flag with which the CLI renders without docker.
func renderEngine(t *testing.T) string {
	t.Helper()
	return "--crossplane-binary=" + built(t).Path(local.Crossplane)
}

// firstComposed returns the kind line of the first resource that a claim composes, or "" if the object is not a claim.
func firstComposed(claim *unstructured.Unstructured) string {
	if _, machine, _ := unstructured.NestedMap(claim.Object, "spec", "machine"); machine && claim.GetKind() == "Context" {
		return "kind: EngineNode"
	}
	return composedOf[claim.GetKind()]
}

// eachClaim calls do with the first example of each kind of claim, and of a Context for a machine. It skips the other examples, because
// each run of the tools takes a second.
func eachClaim(t *testing.T, do func(t *testing.T, kind string, claim *unstructured.Unstructured)) {
	t.Helper()
	seen := map[string]bool{}
	for _, example := range examples(t) {
		claim := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(example), &claim.Object); err != nil {
			t.Fatal(err)
		}
		kind, first := claim.GetKind(), firstComposed(claim)
		if first == "" || seen[first] {
			continue
		}
		seen[first] = true
		t.Run(kind+" "+claim.GetNamespace()+"/"+claim.GetName(), func(t *testing.T) { do(t, kind, claim) })
	}
	if len(seen) != len(composedOf)+1 {
		t.Errorf("only %v have examples", seen)
	}
}

// compositeOf returns the composite that Crossplane would create for a claim.
func compositeOf(t *testing.T, claim *unstructured.Unstructured) string {
	t.Helper()
	xr := claim.DeepCopy()
	xr.SetKind("X" + claim.GetKind())
	xr.SetNamespace("")
	xr.SetName(claim.GetName() + "-abcde")
	xr.SetUID("11111111-2222-3333-4444-555555555555")
	ref := map[string]any{"apiVersion": claim.GetAPIVersion(), "kind": claim.GetKind(), "namespace": claim.GetNamespace(), "name": claim.GetName()}
	if err := unstructured.SetNestedMap(xr.Object, ref, "spec", "claimRef"); err != nil {
		t.Fatal(err)
	}
	return inYAML(t, xr.Object)
}

// serving serves the function until the test ends, and returns its host:port.
func serving(t *testing.T) string {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	started, ended := make(chan net.Addr, 1), make(chan error, 1)
	registry := prometheus.NewRegistry()
	go func() {
		ended <- serve.Serve(ctx, serve.NewFunction(serve.Composers(), serve.NewMetrics(registry)), serve.Options{
			Address: "127.0.0.1:0", Insecure: true, Log: slog.New(slog.DiscardHandler), Registry: registry,
			Started: func(a net.Addr) { started <- a },
		})
	}()
	t.Cleanup(func() {
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	select {
	case a := <-started:
		return a.String()
	case err := <-ended:
		t.Fatal(err)
		return ""
	}
}
