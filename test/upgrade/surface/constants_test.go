package surface

import (
	"go/constant"
	"go/types"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

var constantKind = regexp.MustCompile(`^(Annotation|Condition|Label|Reason)[A-Z]`)

// constants returns a line for the value of each annotation, condition, label and reason in apis.
func constants(t *testing.T, tree string) (lines []string) {
	t.Helper()
	dependOn(t, tree, "apis")
	config := &packages.Config{Context: t.Context(), Dir: tree, Mode: packages.NeedName | packages.NeedTypes, BuildFlags: []string{"-trimpath"}}
	all, err := packages.Load(config, "./apis/...")
	if err != nil || len(all) == 0 || packages.PrintErrors(all) > 0 {
		t.Fatalf("cannot load apis: %v", err)
	}
	for _, p := range all {
		for _, name := range p.Types.Scope().Names() {
			c, isConstant := p.Types.Scope().Lookup(name).(*types.Const)
			if kind := submatch(constantKind, name); isConstant && kind != "" && c.Val().Kind() == constant.String {
				lines = append(lines, strings.ToLower(kind)+" "+constant.StringVal(c.Val()))
			}
		}
	}
	return lines
}
