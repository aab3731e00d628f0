package imports

import (
	"io/fs"
	"os"
	"slices"
	"strings"
	"testing"
)

// chartParsers are Helm's packages that unpack a chart or execute its templates.
var chartParsers = []string{"helm.sh/helm/v3/pkg/chart/loader", "helm.sh/helm/v3/pkg/engine"}

// SECURITY.md promises that a tenant's chart is loaded and rendered only in a child process.
func TestOnlyTheChildProcessLoadsAndRendersCharts(t *testing.T) {
	const renderer, child = "providers/runtime/render", "child.go"
	imports := map[string][]string{}
	for _, p := range packages(t) {
		imports[p.ImportPath] = p.Imports
	}
	if chain := reach(imports, module+"providers/runtime/cmd", chartParsers, map[string]bool{module + renderer: true}); chain != nil {
		t.Errorf("provider-runtime must use a chart only through %s, see SECURITY.md: %s", renderer, strings.Join(chain, " imports "))
	}
	folder := os.DirFS(top + "/" + renderer)
	files, err := fs.Glob(folder, "*.go")
	if err != nil || !slices.Contains(files, child) {
		t.Fatalf("found the files %q: %v", files, err)
	}
	for _, file := range files {
		text, err := fs.ReadFile(folder, file)
		if err != nil {
			t.Fatal(err)
		}
		parses := slices.ContainsFunc(chartParsers, func(path string) bool { return strings.Contains(string(text), path) })
		if parses != (file == child) && !strings.HasSuffix(file, "_test.go") {
			t.Errorf("%s/%s: exactly %s must import Helm's loader and engine", renderer, file, child)
		}
	}
}
