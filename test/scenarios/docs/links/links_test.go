// Package links checks that the links in Markdown files, and the pages that other files mention, exist.
package links

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
)

var source = os.DirFS("../../../..")

var (
	codeBlock   = regexp.MustCompile("(?ms)^ *```.*?^ *```")
	link        = regexp.MustCompile(`\]\(([^):\s]+)\)`)
	heading     = regexp.MustCompile(`(?m)^#+ (.*)$`)
	punctuation = regexp.MustCompile(`[^\pL\pN _-]`)
	// mention matches a documentation path relative to the root of the source tree. It does not match the end of a longer path, or of
	// another project's URL.
	mention = regexp.MustCompile(`(?:^|[^\w/-]|\.\./|steading/blob/main/)((?:docs|contributing)/[\w/-]+\.(?:md|yaml|json|png)(?:#[\w-]+)?)`)
)

// unchecked lists the paths that are not checked: build outputs, and the tests of this check.
var unchecked = []string{".git", ".local", "bin", "dist", "test/scenarios/docs/links"}

func TestLinksLeadSomewhere(t *testing.T) {
	for _, b := range broken(t, source) {
		t.Error(b)
	}
}

func TestTheIndexListsEveryPage(t *testing.T) {
	listed := targets("docs/README.md", read(t, source, "docs/README.md"))
	for _, name := range files(t, source, "docs") {
		if path.Ext(name) == ".md" && name != "docs/README.md" && !slices.Contains(listed, name) {
			t.Errorf("docs/README.md has no link to %s", name)
		}
	}
}

func TestBrokenLinksAreFound(t *testing.T) {
	tree := fstest.MapFS{
		"docs/a.md": {Data: []byte("# A `b`, c\n[1](#a-b-c) [2](../x.go) [3](https://example.com) [4](gone.md) [5](#comment)\n```sh\n# comment\n[6](no)\n```\n")},
		"x.go":      {Data: []byte("// See docs/a.md#a-b-c, https://example.com/docs/b.md and docs/old.md.")},
	}
	want := []string{"docs/a.md: docs/gone.md does not exist", "docs/a.md: docs/a.md#comment does not exist", "x.go: docs/old.md does not exist"}
	if diff := cmp.Diff(want, broken(t, tree)); diff != "" {
		t.Error(diff)
	}
}

func broken(t *testing.T, tree fs.FS) (all []string) {
	t.Helper()
	for _, name := range files(t, tree, ".") {
		for _, target := range targets(name, read(t, tree, name)) {
			file, anchor, _ := strings.Cut(target, "#")
			if _, err := fs.Stat(tree, file); err != nil || anchor != "" && !slices.Contains(anchors(read(t, tree, file)), anchor) {
				all = append(all, fmt.Sprintf("%s: %s does not exist", name, target))
			}
		}
	}
	return all
}

// targets returns the paths that a file refers to, relative to the root of the source tree.
func targets(name, text string) (all []string) {
	for line := range strings.Lines(text) {
		if !strings.Contains(line, "docs/") && !strings.Contains(line, "contributing/") {
			continue // Skip early: matching every line of the tree takes seconds.
		}
		for _, m := range mention.FindAllStringSubmatch(line, -1) {
			all = append(all, m[1])
		}
	}
	if path.Ext(name) == ".md" {
		for _, m := range link.FindAllStringSubmatch(codeBlock.ReplaceAllString(text, ""), -1) {
			if strings.HasPrefix(m[1], "#") {
				all = append(all, name+m[1])
			} else {
				all = append(all, path.Join(path.Dir(name), m[1]))
			}
		}
	}
	return all
}

// anchors returns the names that GitHub gives a page's headings.
func anchors(page string) (all []string) {
	for _, m := range heading.FindAllStringSubmatch(codeBlock.ReplaceAllString(page, ""), -1) {
		all = append(all, strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(m[1]), ""), " ", "-"))
	}
	return all
}

func files(t *testing.T, tree fs.FS, dir string) (all []string) {
	t.Helper()
	entries, err := fs.ReadDir(tree, dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		switch name := path.Join(dir, e.Name()); {
		case slices.Contains(unchecked, name) || e.Name() == "testdata":
		case e.IsDir():
			all = append(all, files(t, tree, name)...)
		case e.Type().IsRegular():
			all = append(all, name)
		}
	}
	return all
}

// read returns a file's text, or "" for a binary file.
func read(t *testing.T, tree fs.FS, name string) string {
	t.Helper()
	raw, err := fs.ReadFile(tree, name)
	if err != nil {
		t.Fatal(err)
	}
	if slices.Contains(raw, 0) {
		return ""
	}
	return string(raw)
}
