package surface

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/upgrade/released"
)

const thisTree = "../../.."

var write = flag.String("write", "", "first write the files of the release with this version, from its commit")

// parts lists the parts of the public interface. Each part has a file for each release.
var parts = []struct {
	name string
	// offered returns the lines that describe this part of a source tree's interface.
	offered func(t *testing.T, tree string) []string
	// broken returns the lines of a release that no longer hold.
	broken func(t *testing.T, old, now []string) []string
}{
	{"fields", fields, narrowed},
	{"values", values, narrowed},
	{"names", names, missing},
	{"go", goAPI, missing},
	{"flags", flags, missing},
}

func TestWhatWasReleasedIsStillOffered(t *testing.T) {
	if *write != "" {
		writeFiles(t, *write)
	}
	for _, part := range parts {
		t.Run(part.name, func(t *testing.T) {
			now := sorted(part.offered(t, thisTree))
			for _, r := range released.All {
				for _, b := range part.broken(t, introduced(t, r, part.name), now) {
					t.Errorf("since %s: %s", r.Version, b)
				}
			}
		})
	}
}

func writeFiles(t *testing.T, version string) {
	t.Helper()
	r, err := released.Named(version)
	must(t, err)
	tree := t.TempDir()
	must(t, r.CheckOut(t.Context(), thisTree, tree))
	for _, part := range parts {
		name := file(r, part.name)
		must(t, os.MkdirAll(filepath.Dir(name), 0o755))
		recorded := recordedBefore(t, r, part.name)
		var text strings.Builder
		for _, line := range sorted(part.offered(t, tree)) {
			if !recorded[line] {
				text.WriteString(line + "\n")
			}
		}
		must(t, os.WriteFile(name, []byte(text.String()), 0o644))
	}
}

func TestEachLineIsRecordedOnce(t *testing.T) {
	for _, part := range parts {
		for _, r := range released.All {
			recorded := recordedBefore(t, r, part.name)
			for _, line := range introduced(t, r, part.name) {
				if recorded[line] {
					t.Errorf("%s repeats a line of an earlier release: %s", file(r, part.name), line)
				}
			}
		}
	}
}

// introduced returns the lines that a release added to a part of the interface.
func introduced(t *testing.T, r released.Release, part string) []string {
	t.Helper()
	return strings.FieldsFunc(read(t, ".", file(r, part)), func(c rune) bool { return c == '\n' })
}

// recordedBefore returns the lines of a part that the releases before r introduced.
func recordedBefore(t *testing.T, r released.Release, part string) map[string]bool {
	t.Helper()
	recorded := map[string]bool{}
	for _, earlier := range released.All[:slices.Index(released.All, r)] {
		for _, line := range introduced(t, earlier, part) {
			recorded[line] = true
		}
	}
	return recorded
}

func file(r released.Release, part string) string {
	return filepath.Join("testdata", r.Version, part+".txt")
}

func sorted(lines []string) []string {
	slices.Sort(lines)
	return slices.Compact(lines)
}

func missing(_ *testing.T, old, now []string) (found []string) {
	for _, line := range old {
		if _, ok := slices.BinarySearch(now, line); !ok {
			found = append(found, "gone or changed: "+line)
		}
	}
	return found
}

// dependOn reads the listings of directories, so that Go's test cache notices a change to files that only the compiler opens.
func dependOn(t *testing.T, tree string, folders ...string) {
	t.Helper()
	for _, folder := range folders {
		must(t, fs.WalkDir(os.DirFS(tree), folder, func(string, fs.DirEntry, error) error { return nil }))
	}
	read(t, tree, "go.mod")
}

// glob returns the files that match any of the patterns. It fails the test if there are none.
func glob(t *testing.T, tree string, patterns ...string) (all []string) {
	t.Helper()
	for _, pattern := range patterns {
		files, err := fs.Glob(os.DirFS(tree), pattern)
		must(t, err)
		all = append(all, files...)
	}
	if len(all) == 0 {
		t.Fatalf("no file in %s matches %q", tree, patterns)
	}
	return all
}

func read(t *testing.T, tree, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(tree, name))
	must(t, err)
	return string(content)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
