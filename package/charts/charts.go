// Package charts holds the Helm charts that Steading deploys, and renders them.
package charts

import (
	"embed"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
)

//go:embed all:runtime
var files embed.FS

// Runtime returns the chart that environments are deployed from.
func Runtime() (*chart.Chart, error) {
	f, err := Files(files, "runtime")
	if err != nil {
		return nil, err
	}
	c, err := loader.LoadFiles(f)
	if err != nil {
		return nil, fmt.Errorf("cannot load chart runtime: %w", err)
	}
	return c, nil
}

// Files returns the files of the chart in dir, sorted by name, without the files that must never be packaged.
func Files(fsys fs.FS, dir string) ([]*loader.BufferedFile, error) {
	var out []*loader.BufferedFile
	err := fs.WalkDir(fsys, dir, func(p string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		name := strings.TrimPrefix(p, dir+"/")
		if ignored(name) {
			return nil
		}
		data, err := fs.ReadFile(fsys, p)
		if err != nil {
			return err
		}
		out = append(out, &loader.BufferedFile{Name: name, Data: data})
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("cannot read chart %s: %w", dir, err)
	}
	slices.SortFunc(out, func(a, b *loader.BufferedFile) int { return strings.Compare(a.Name, b.Name) })
	return out, nil
}

// ignored reports whether a file is an editor's temporary file. It is used instead of a .helmignore, which every chart loader would have to
// interpret in the same way.
func ignored(name string) bool {
	base := path.Base(name)
	return base == ".DS_Store" || strings.HasSuffix(base, "~") || strings.HasSuffix(base, ".swp") || strings.HasSuffix(base, ".orig")
}
