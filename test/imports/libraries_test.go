package imports

import (
	"slices"
	"strings"
	"testing"
)

const cobra = "github.com/spf13/cobra"

// unknownToGate keeps the plugin and its parsers out of the gate, which is exposed to the internet.
var unknownToGate = []string{module + "kubectl", cobra, "github.com/compose-spec/", module + "agent/filesync"}

// unknownTo maps a directory to the import path prefixes that its packages must not depend on, not even indirectly through other Steading
// packages.
var unknownTo = map[string][]string{
	"providers/runtime/admission": {
		"helm.sh/", "sigs.k8s.io/controller-runtime", "k8s.io/client-go", "github.com/crossplane/crossplane-runtime",
		"github.com/google/go-containerregistry", "net", "os",
	},
	"kubectl": {
		"helm.sh/", module + "functions", module + "local", "github.com/crossplane/function-sdk-go", "sigs.k8s.io/controller-runtime/pkg/client",
		module + "providers/runtime", module + "providers/engine", module + "providers/forgejo", module + "providers/internal/framework",
		module + "providers/backup/mover",                  // The mover builds only for Linux.
		"github.com/moby/moby", "github.com/docker/docker", // Builds run the caller's docker.
	},
	"internal/client":     {cobra, "golang.org/x/term"},
	"gate":                unknownToGate,
	"package/images/gate": unknownToGate,
	// The providers' kinds import client-go, which doubles the size of the mover, and takes a tenth of its pod's memory.
	"package/images/unit": {"k8s.io/client-go", module + "apis/backup", module + "apis/engine", module + "apis/forgejo", module + "apis/runtime"},
}

// reach returns a chain of imports from a package to a forbidden one, or nil. It does not descend into apis, whose types register
// themselves with controller-runtime's scheme.
func reach(imports map[string][]string, from string, forbidden []string, seen map[string]bool) []string {
	if slices.ContainsFunc(forbidden, func(prefix string) bool { return strings.HasPrefix(from, prefix) }) {
		return []string{from}
	}
	if seen[from] || strings.HasPrefix(from, module+"apis/") {
		return nil
	}
	seen[from] = true
	for _, to := range imports[from] {
		if chain := reach(imports, to, forbidden, seen); chain != nil {
			return append([]string{strings.TrimPrefix(from, module)}, chain...)
		}
	}
	return nil
}

func TestPackagesReachNoForbiddenImports(t *testing.T) {
	imports := map[string][]string{}
	for _, p := range packages(t) {
		imports[p.ImportPath] = p.Imports
	}
	for folder, forbidden := range unknownTo {
		if len(imports[module+folder]) == 0 {
			t.Errorf("there is no package %s", folder)
		}
		seen := map[string]bool{}
		for pkg := range imports {
			if !strings.HasPrefix(pkg+"/", module+folder+"/") {
				continue
			}
			if chain := reach(imports, pkg, forbidden, seen); chain != nil {
				t.Errorf("%s must not reach %s, see CONTRIBUTING.md: %s", folder, chain[len(chain)-1], strings.Join(chain, " imports "))
			}
		}
	}
	if reach(imports, module+"providers/runtime/cmd", []string{"helm.sh/"}, map[string]bool{}) == nil {
		t.Error("provider-runtime reaches Helm through other packages, and that goes unnoticed")
	}
}
