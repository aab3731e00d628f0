package main

import (
	"context"
	"fmt"
	"go/build"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

const modulePath = "github.com/steading-dev/steading/"

// A module lists the directories of all packages below the working directory, regardless of their build tags.
type module []string

func readModule(ctx context.Context, goCommand string) (module, error) {
	cmd := exec.CommandContext(ctx, goCommand, "list", "-e", "-find", "-tags=long,node", "./...")
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("cannot list packages: %w", err)
	}
	return strings.Fields(strings.ReplaceAll(string(out), modulePath, "")), nil
}

// A pkg is a directory's package, loaded with certain build tags.
type pkg struct{ *build.Package }

// load returns as much of a package as can be read. If the package is broken, go test reports why.
func load(dir, tags string) pkg {
	c := build.Default
	c.BuildTags = strings.Split(tags, ",")
	p, _ := c.ImportDir(dir, 0)
	return pkg{p}
}

func (p pkg) testFiles() []string   { return slices.Concat(p.TestGoFiles, p.XTestGoFiles) }
func (p pkg) testImports() []string { return slices.Concat(p.TestImports, p.XTestImports) }

// startsPrograms reports whether the tests may build or start a binary, whose inputs Go's test cache does not track. That is assumed if
// they import os/exec, directly or through the code that builds and tests Steading. Imports through product code do not count, because it
// starts only system binaries or its own binary.
func (p pkg) startsPrograms() bool {
	if slices.Contains(p.testImports(), "os/exec") {
		return true
	}
	dirs := append(ours(p.testImports()), p.Dir)
	for i := 0; i < len(dirs); i++ { // dirs grows during the loop.
		imports := load(dirs[i], "").Imports
		if tooling.MatchString(dirs[i]) && slices.Contains(imports, "os/exec") {
			return true
		}
		for _, dir := range ours(imports) {
			if !slices.Contains(dirs, dir) {
				dirs = append(dirs, dir)
			}
		}
	}
	return false
}

var tooling = regexp.MustCompile(`^(local|package|test)(/|$)`)

// ours returns the folders of those imports that are in the module.
func ours(imports []string) []string {
	var dirs []string
	for _, name := range imports {
		if dir, ok := strings.CutPrefix(name, modulePath); ok {
			dirs = append(dirs, dir)
		}
	}
	return dirs
}

// libraries returns the directories of the imported packages that contain end-to-end tests.
func (p pkg) libraries() []string {
	return slices.DeleteFunc(ours(p.testImports()), func(dir string) bool {
		library := load(dir, "node")
		return len(library.find(stories, library.GoFiles)) == 0
	})
}

// tests returns the names of the functions that go test -run can select.
func (p pkg) tests() []string {
	return slices.DeleteFunc(p.find(testFunction, p.testFiles()), func(name string) bool { return name == "TestMain" })
}

var (
	stories      = regexp.MustCompile(`(harness\.Stories)\b`)
	testFunction = regexp.MustCompile(`(?m)^func ((?:Test|Fuzz|Example)\w*)\(`)
)

// find returns the first capture group of each match in the files.
func (p pkg) find(pattern *regexp.Regexp, files []string) []string {
	var found []string
	for _, file := range files {
		source, _ := os.ReadFile(filepath.Join(p.Dir, file)) //nolint:gosec // The function load has just read the file.
		for _, match := range pattern.FindAllSubmatch(source, -1) {
			found = append(found, string(match[1]))
		}
	}
	return found
}
