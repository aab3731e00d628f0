package surface

import (
	"fmt"
	"go/types"
	"path"
	"strings"
	"testing"

	"golang.org/x/tools/go/packages"
)

const apis = "github.com/steading-dev/steading/apis/"

// goAPI returns a line for each exported name in apis, in the format of the files in Go's own api directory. It includes the values of
// constants, which are the names of conditions, reasons, labels and annotations.
func goAPI(t *testing.T, tree string) (lines []string) {
	t.Helper()
	dependOn(t, tree, "apis")
	config := &packages.Config{Context: t.Context(), Dir: tree, Mode: packages.NeedName | packages.NeedTypes, BuildFlags: []string{"-trimpath"}}
	all, err := packages.Load(config, "./apis/...")
	if err != nil || len(all) == 0 || packages.PrintErrors(all) > 0 {
		t.Fatalf("cannot load the %d packages of apis in %s: %v", len(all), tree, err)
	}
	for _, p := range all {
		for _, name := range p.Types.Scope().Names() {
			if o := p.Types.Scope().Lookup(name); o.Exported() && p.Name != "main" {
				for _, fact := range describe(o) {
					lines = append(lines, strings.TrimPrefix(p.PkgPath, apis)+" "+name+fact)
				}
			}
		}
	}
	return lines
}

// A speller formats types relative to one package.
type speller struct{ from *types.Package }

func (s speller) spell(t types.Type) string {
	return types.TypeString(withoutNames(t), func(p *types.Package) string {
		switch {
		case p == s.from:
			return ""
		case strings.HasPrefix(p.Path(), apis):
			return strings.TrimPrefix(p.Path(), apis)
		default:
			return path.Join(path.Base(path.Dir(p.Path())), path.Base(p.Path()))
		}
	})
}

// withoutNames drops the names of a function's parameters, which no caller depends on.
func withoutNames(t types.Type) types.Type {
	f, ok := t.(*types.Signature)
	if !ok {
		return t
	}
	unnamed := func(tuple *types.Tuple) *types.Tuple {
		var all []*types.Var
		for v := range tuple.Variables() {
			all = append(all, types.NewParam(0, nil, "", withoutNames(v.Type())))
		}
		return types.NewTuple(all...)
	}
	return types.NewSignatureType(nil, nil, nil, unnamed(f.Params()), unnamed(f.Results()), f.Variadic())
}

// describe returns the facts about an object that importing code may rely on. Each fact follows the object's name.
func describe(o types.Object) []string {
	s := speller{o.Pkg()}
	switch o := o.(type) {
	case *types.Const:
		return []string{fmt.Sprintf(" const %s = %s", s.spell(o.Type()), o.Val().ExactString())}
	case *types.Var:
		return []string{" var " + s.spell(o.Type())}
	case *types.TypeName:
		return append(s.shape(o.Type()), s.methods(o.Type())...)
	default:
		return []string{" " + s.spell(o.Type())}
	}
}

func (s speller) shape(t types.Type) []string {
	switch u := t.Underlying().(type) {
	case *types.Struct:
		facts := []string{" struct"}
		if types.Comparable(u) {
			facts = append(facts, " is comparable")
		}
		for f := range u.Fields() {
			if f.Exported() {
				facts = append(facts, "."+f.Name()+" "+s.spell(f.Type()))
			}
			if f.Exported() && f.Embedded() {
				facts = append(facts, " embeds "+f.Name())
			}
		}
		return facts
	case *types.Interface:
		// Describe an interface on one line, so that an added method counts as a change. Adding a method breaks the interface's
		// implementations.
		var methods []string
		for m := range u.Methods() {
			methods = append(methods, m.Name()+" "+s.spell(m.Type()))
		}
		return []string{" interface {" + strings.Join(methods, "; ") + "}"}
	default:
		return []string{" type " + s.spell(u)}
	}
}

// methods describes a type's methods, except those promoted from an embedded type of another module.
func (s speller) methods(t types.Type) (facts []string) {
	ofValue := types.NewMethodSet(t)
	for selection := range types.NewMethodSet(types.NewPointer(t)).Methods() {
		m := selection.Obj()
		if !m.Exported() || m.Pkg() == nil || !strings.HasPrefix(m.Pkg().Path(), apis) {
			continue
		}
		facts = append(facts, "."+m.Name()+" method "+s.spell(m.Type()))
		if ofValue.Lookup(m.Pkg(), m.Name()) != nil {
			facts = append(facts, "."+m.Name()+" needs no pointer")
		}
	}
	return facts
}
