package surface

import (
	"flag"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const thisTree = "../../.."

var write = flag.Bool("write", false, "add this tree's interface to the record")

// parts lists the parts of the public interface. Each part has a file in testdata.
var parts = []struct {
	name string
	// offered returns the lines that describe this part of a source tree's interface.
	offered func(t *testing.T, tree string) []string
	// broken returns the recorded lines that no longer hold.
	broken func(t *testing.T, old, now []string) []string
}{
	{"fields", fields, narrowed},
	{"values", values, narrowed},
	{"names", names, missing},
	{"constants", constants, missing},
	{"flags", flags, missing},
}

func TestWhatWasReleasedIsStillOffered(t *testing.T) {
	for _, part := range parts {
		t.Run(part.name, func(t *testing.T) {
			file := filepath.Join("testdata", part.name+".txt")
			var comments, recorded []string
			for line := range strings.Lines(read(t, ".", file)) {
				line = strings.TrimSpace(line)
				if strings.HasPrefix(line, "#") {
					comments = append(comments, line)
				} else {
					recorded = append(recorded, line)
				}
			}
			now := sorted(part.offered(t, thisTree))
			for _, b := range part.broken(t, recorded, now) {
				t.Error(b)
			}
			if *write && !t.Failed() {
				must(t, os.WriteFile(file, []byte(strings.Join(append(comments, now...), "\n")+"\n"), 0o644))
			}
		})
	}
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
