package compose

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// findUntrackedValues records the values that only the untracked additions to the main compose file contain, such as a personal
// compose.override.yaml. Like .env, such a file is where users keep their secrets.
func (p *Project) findUntrackedValues(ctx context.Context) {
	var files []string
	for _, name := range slices.Concat(p.ComposeFiles, p.referenced) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(p.WorkingDir, name)
		}
		if filepath.Base(name) != ".env" {
			files = append(files, resolved(name))
		}
	}
	if len(files) < 2 {
		return
	}
	isShared := p.sharedFiles(ctx)
	var shared []string
	for _, name := range files {
		values := p.origins.valuesIn(name)
		if name == files[0] || isShared(name) {
			shared = append(shared, values...)
			continue
		}
		for _, value := range values {
			p.origins.untracked[value] = true
		}
	}
	for _, value := range shared {
		delete(p.origins.untracked, value)
	}
}

// sharedFiles returns a predicate for the compose files that git tracks. Without a repository, the predicate excludes only override files,
// which are personal by convention.
func (p *Project) sharedFiles(ctx context.Context) func(name string) bool {
	if _, err := os.Stat(filepath.Join(p.root, ".git")); err != nil {
		return func(name string) bool { return !strings.Contains(filepath.Base(name), ".override.") }
	}
	tracked, _ := syncdir.Tracked(ctx, resolved(p.root)) // If git fails, no file counts as tracked.
	return func(name string) bool { return tracked[name] != 0 }
}

// valuesIn returns each scalar of a compose file after interpolation, together with the parts that it may be split into: the value of
// NAME=VALUE, and the words of a command.
func (o *origins) valuesIn(file string) (all []string) {
	var visit func(*yaml.Node)
	visit = func(n *yaml.Node) {
		if n.Kind == yaml.ScalarNode {
			for _, text := range append([]string{n.Value, decodedScalar(n)}, o.results[n.Value]...) {
				_, value, _ := strings.Cut(text, "=")
				all = append(append(all, text, value), split(text)...)
			}
		}
		for _, child := range n.Content {
			visit(child)
		}
	}
	decoder := yaml.NewDecoder(bytes.NewReader(readRegular(file)))
	for document := new(yaml.Node); decoder.Decode(document) == nil; document = new(yaml.Node) {
		visit(document)
	}
	return all
}

// decodedScalar returns a scalar as compose-go formats it, which differs from its text for a number such as 0123.
func decodedScalar(n *yaml.Node) string {
	var value any
	if n.Decode(&value) != nil {
		return n.Value
	}
	return fmt.Sprint(value)
}
