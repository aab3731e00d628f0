package surface

import (
	"testing"

	"golang.org/x/exp/apidiff"
	"golang.org/x/tools/go/packages"
)

// apidiff compares the values of constants too: the names of conditions, reasons, labels and annotations.
func TestTheGoAPIIsCompatible(t *testing.T) {
	eachRelease(t, func(t *testing.T, oldTree string) {
		for _, change := range apidiff.ModuleChanges(loadAPI(t, oldTree), loadAPI(t, thisTree)).Changes {
			if !change.Compatible {
				t.Error(change.Message)
			}
		}
	})
}

func loadAPI(t *testing.T, tree string) *apidiff.Module {
	t.Helper()
	config := &packages.Config{Context: t.Context(), Dir: tree, Mode: packages.NeedName | packages.NeedTypes, BuildFlags: []string{"-trimpath"}}
	all, err := packages.Load(config, "./apis/...")
	if err != nil || len(all) == 0 || packages.PrintErrors(all) > 0 {
		t.Fatalf("cannot load the %d packages of apis in %s: %v", len(all), tree, err)
	}
	m := &apidiff.Module{Path: "github.com/steading-dev/steading"}
	for _, p := range all {
		if p.Name != "main" {
			m.Packages = append(m.Packages, p.Types)
		}
	}
	return m
}
