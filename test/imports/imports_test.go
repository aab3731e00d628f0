// Package imports checks every package of the module against the table in CONTRIBUTING.md: a package may import only from lower layers.
package imports

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const (
	top    = "../.."
	module = "github.com/steading-dev/steading/"
)

// lentToTests are the directories that the tests of all other directories may import from.
var lentToTests = []string{"cluster", "local", "test"}

// A table maps each directory to the other directories that it may import from.
type table map[string][]string

var (
	row  = regexp.MustCompile("^\\| (`[-a-z/`, ]+`) \\|.*\\|([^|]*)\\|$")
	name = regexp.MustCompile("`([-a-z/]+)`")
)

// parse parses the import table in a Markdown page. The last column lists what a directory may import: named directories, nothing, or all
// directories in the rows above.
func parse(page string) (table, error) {
	t := table{}
	var above []string
	for line := range strings.SplitSeq(page, "\n") {
		m := row.FindStringSubmatch(line)
		if m == nil {
			continue
		}
		var may []string
		switch cell := strings.TrimSpace(m[2]); cell {
		case "", "nothing of ours":
		case "all of these":
			may = slices.Clone(above)
		default:
			if may = namesIn(cell); len(may) == 0 {
				return nil, fmt.Errorf("%q names no folder", cell)
			}
		}
		folders := namesIn(m[1])
		for _, f := range folders {
			t[f] = may
		}
		above = append(above, folders...)
	}
	return t, nil
}

func namesIn(s string) []string {
	var all []string
	for _, m := range name.FindAllStringSubmatch(s, -1) {
		all = append(all, m[1])
	}
	return all
}

// A listed is a package in the output of go list.
type listed struct {
	ImportPath   string
	Imports      []string
	TestImports  []string
	XTestImports []string
}

// judge returns the violations in a package's imports.
func (t table) judge(p listed) []string {
	var wrong []string
	from := strings.TrimPrefix(p.ImportPath, module)
	folder := t.folderOf(from)
	may, known := t[folder]
	if !known {
		return []string{from + " is in a folder that the table does not have"}
	}
	check := func(imports, may []string, what string) {
		for _, i := range imports {
			to, ours := strings.CutPrefix(i, module)
			if !ours {
				continue
			}
			other := t.folderOf(to)
			switch {
			case other == folder && providerOf(from) != providerOf(to) && providerOf(to) != "internal":
				wrong = append(wrong, fmt.Sprintf("%s%s imports %s: no provider imports another", what, from, to))
			case other != folder && !slices.Contains(may, other):
				wrong = append(wrong, fmt.Sprintf("%s%s imports %s: %s may not import %s", what, from, to, folder, other))
			}
		}
	}
	check(p.Imports, may, "")
	check(slices.Concat(p.TestImports, p.XTestImports), slices.Concat(may, lentToTests), "the test of ")
	return wrong
}

// folderOf returns the deepest directory in the table that contains a package, or ".".
func (t table) folderOf(pkg string) string {
	for ; pkg != "."; pkg = path.Dir(pkg) {
		if _, known := t[pkg]; known {
			break
		}
	}
	return pkg
}

// providerOf returns the provider that a package belongs to, "internal" for shared provider code, and "" otherwise.
func providerOf(pkg string) string {
	rest, ok := strings.CutPrefix(pkg, "providers/")
	if !ok {
		return ""
	}
	provider, _, _ := strings.Cut(rest, "/")
	return provider
}

// packages lists the module's packages, including those that need build tags.
func packages(t *testing.T) []listed {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", "list", "-tags=long,node", "-json=ImportPath,Imports,TestImports,XTestImports", "./...")
	cmd.Dir = top
	var out, said bytes.Buffer
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil {
		t.Fatalf("cannot list packages: %v\n%s", err, said.String())
	}
	// Read the tree here, so that changes invalidate the test's cached result. Go's test cache tracks only the files that the test itself
	// reads.
	if err := fs.WalkDir(os.DirFS(top), ".", func(name string, e fs.DirEntry, err error) error {
		if err == nil && e.IsDir() && strings.HasPrefix(e.Name(), ".") && name != "." {
			return fs.SkipDir
		}
		return err
	}); err != nil {
		t.Fatal(err)
	}
	var all []listed
	for d := json.NewDecoder(&out); ; {
		var p listed
		err := d.Decode(&p)
		if errors.Is(err, io.EOF) {
			return all
		}
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, p)
	}
}

// TestImportsFollowTheLayoutTable checks the imports against CONTRIBUTING.md.
func TestImportsFollowTheLayoutTable(t *testing.T) {
	page, err := os.ReadFile(top + "/CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	rules, err := parse(string(page))
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, p := range packages(t) {
		seen[rules.folderOf(strings.TrimPrefix(p.ImportPath, module))] = true
		for _, w := range rules.judge(p) {
			t.Error(w)
		}
	}
	for _, f := range slices.Sorted(maps.Keys(rules)) {
		if hasGo := f != "compositions"; hasGo && !seen[f] {
			t.Errorf("the table has %s, in which there is no package", f)
		}
	}
}

// TestTableIsRead checks that the table is parsed correctly.
func TestTableIsRead(t *testing.T) {
	have, err := parse("| folder | what | may import |\n|---|---|---|\n| `a` | `x` | nothing of ours |\n| `b`, `c` | y | `a` |\n| `d` | z | |\n| `e` | all | all of these |\n")
	if err != nil {
		t.Fatal(err)
	}
	want := table{"a": nil, "b": {"a"}, "c": {"a"}, "d": nil, "e": {"a", "b", "c", "d"}}
	if diff := cmp.Diff(want, have); diff != "" {
		t.Errorf("-want, +have:\n%s", diff)
	}
	if _, err := parse("| `a` | x | whatever |\n"); err == nil {
		t.Error("what may be imported is not said, and that is taken")
	}
}

func TestJudge(t *testing.T) {
	rules := table{"apis": nil, "functions": {"apis"}, "providers": {"apis"}, "cluster": {"apis"}, "cluster/cmd": {"local"}, "local": nil, "test": nil}
	cases := map[string]struct {
		reason string
		listed listed
		wrong  int
	}{
		"Down":      {"The table has it.", listed{ImportPath: module + "providers/x", Imports: []string{"fmt", module + "apis/names", module + "providers/internal/framework"}}, 0},
		"Up":        {"The table does not have it.", listed{ImportPath: module + "providers/x", Imports: []string{module + "cluster/install"}}, 1},
		"Test":      {"Tests may use planes and fakes.", listed{ImportPath: module + "providers/x", TestImports: []string{module + "local"}, XTestImports: []string{module + "test/fakes"}}, 0},
		"TestsTest": {"They may not use whatever they like.", listed{ImportPath: module + "providers/x", XTestImports: []string{module + "functions/x"}}, 1},
		"Provider":  {"No provider imports another.", listed{ImportPath: module + "providers/x", Imports: []string{module + "providers/y"}}, 1},
		"Own":       {"A folder may import from itself.", listed{ImportPath: module + "functions/x", Imports: []string{module + "functions/y"}}, 0},
		"Deepest":   {"A folder's own row counts before its parent's.", listed{ImportPath: module + "cluster/cmd/x", Imports: []string{module + "local/cli"}}, 0},
		"Parent":    {"That row does not count for the parent.", listed{ImportPath: module + "cluster/x", Imports: []string{module + "local/cli"}}, 1},
		"Unknown":   {"Every folder is in the table.", listed{ImportPath: module + "utils/x"}, 1},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			if have := rules.judge(tc.listed); len(have) != tc.wrong {
				t.Errorf("%s have %q", tc.reason, have)
			}
		})
	}
}
