package compose

import (
	"context"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/compose-spec/compose-go/v2/cli"

	"github.com/steading-dev/steading/kubectl/project/syncdir"
)

// SecretInputs names the inputs of a project that git does not contain. It holds no values. With this record, a checkout that does not have
// the inputs, such as one in CI, is translated to the same claim as a checkout that has them.
//
// All paths are relative to the project directory, and have forward slashes.
type SecretInputs struct {
	// Variables come from the shell, or from an uncommitted .env.
	Variables []string `json:"variables,omitempty"`
	// EnvFiles lists the variables of each uncommitted env_file. A variable whose value is empty is followed by "=".
	EnvFiles map[string][]string `json:"envFiles,omitempty"`
	// Files are the uncommitted files that services mount. The value is true for an executable.
	Files map[string]bool `json:"files,omitempty"`
	// Mounts are the sources of the bind mounts that contain such files.
	Mounts []string `json:"mounts,omitempty"`
}

// A gitView loads a project with a placeholder in place of each value that git does not contain. The translation therefore cannot copy
// such a value into the claim's variables or into a ConfigMap, and its result does not depend on the value.
type gitView struct {
	// earlier is the record of the last translation. found is the record of this one.
	earlier, found SecretInputs
	// dir is the project directory, with symbolic links resolved.
	dir string
	// tracked holds the mode that git records for each tracked file.
	tracked map[string]fs.FileMode
	// isConverted reports whether git has converted the line endings of a tracked file for this computer.
	isConverted func(name string) bool
	// masked holds the variables for interpolation, with placeholders.
	masked map[string]string
	// withheld holds the input for each placeholder.
	withheld map[string]input
	// committedFiles is the set of the Secret keys whose content is a committed file.
	committedFiles map[string]bool
}

// An input is a value that a placeholder replaces.
type input struct {
	// name is the name of a variable, or the path of a file.
	name       string
	isVariable bool
	// value is empty if this computer does not have the input.
	value string
}

// placeholders matches a placeholder. A placeholder is one word in a shell command, and contains no text of the user that the translation
// could interpret.
var placeholders = regexp.MustCompile(`steading-withheld-[0-9a-f]{16}`)

func newGitView(s Source) *gitView {
	if s.ForGit == nil {
		return nil
	}
	return &gitView{
		earlier: *s.ForGit, found: SecretInputs{EnvFiles: map[string][]string{}, Files: map[string]bool{}},
		withheld: map[string]input{}, committedFiles: map[string]bool{},
	}
}

// open returns a loader option that lists the committed files and masks the variables. It must come after the options that read variables.
// g may be nil.
func (g *gitView) open(ctx context.Context) cli.ProjectOptionsFn {
	return func(o *cli.ProjectOptions) error {
		if g == nil || len(o.ConfigPaths) == 0 {
			return nil
		}
		dir, err := o.GetWorkingDir()
		if err != nil {
			return err
		}
		g.dir = resolved(dir)
		g.tracked, err = syncdir.Tracked(ctx, g.dir)
		if err != nil {
			return err
		}
		g.isConverted = func(name string) bool { return syncdir.HasConvertedLineEndings(ctx, resolved(name)) }
		g.maskVariables(o)
		return cli.WithLoadOptions(g.watch)(o)
	}
}

// withhold returns the placeholder for an input. id distinguishes the inputs that have the same name.
func (g *gitView) withhold(id string, in input) string {
	placeholder := fmt.Sprintf("steading-withheld-%.8x", sha256.Sum256([]byte(id+"\x00"+in.name)))
	g.withheld[placeholder] = in
	return placeholder
}

// reveal replaces the placeholders in text with their values, if this computer has them.
func (g *gitView) reveal(text string) string {
	return placeholders.ReplaceAllStringFunc(text, func(placeholder string) string {
		if value := g.withheld[placeholder].value; value != "" {
			return value
		}
		return placeholder
	})
}

func (g *gitView) isTracked(name string) bool { return g.modeOf(name) != 0 }

// modeOf returns the mode that git records for a file, or zero if the file is not tracked. It follows symbolic links.
func (g *gitView) modeOf(name string) fs.FileMode {
	absolute, err := filepath.Abs(name)
	if err != nil {
		return 0
	}
	return g.tracked[resolved(absolute)]
}

// relative returns a local path in the form of [SecretInputs].
func (g *gitView) relative(name string) string {
	if relative, err := filepath.Rel(g.dir, resolved(name)); err == nil {
		name = relative
	}
	return filepath.ToSlash(name)
}

// checkDefinitions rejects a compose file that git does not track, because the claim contains the values of a compose file as plain text.
func (g *gitView) checkDefinitions(p *Project) error {
	for _, name := range slices.Concat(p.ComposeFiles, p.referenced) {
		if !filepath.IsAbs(name) {
			name = filepath.Join(p.WorkingDir, name)
		}
		_, err := os.Stat(name)
		isOptional := filepath.Base(name) == ".env" || err != nil && filepath.Base(name) != "-"
		if !isOptional && !g.isTracked(name) {
			return fmt.Errorf("%s is not in git, so its settings cannot be part of a manifest: add the file with git add, or select other files with -f", g.relative(name))
		}
	}
	return nil
}

// record returns the inputs that the given Secret data uses.
func (g *gitView) record(secret map[string][]byte) SecretInputs {
	found := g.found
	for _, value := range secret {
		found.Variables = append(found.Variables, g.variablesIn(string(value))...)
	}
	found.Variables = slices.Compact(slices.Sorted(slices.Values(found.Variables)))
	found.Mounts = slices.Compact(slices.Sorted(slices.Values(found.Mounts)))
	return found
}

func (g *gitView) variablesIn(text string) (all []string) {
	for _, placeholder := range placeholders.FindAllString(text, -1) {
		if in := g.withheld[placeholder]; in.isVariable {
			all = append(all, in.name)
		}
	}
	return all
}

// namesIn returns the sorted names of the inputs whose placeholders occur in text.
func (g *gitView) namesIn(text string) []string {
	found := map[string]bool{}
	for _, placeholder := range placeholders.FindAllString(text, -1) {
		found[g.withheld[placeholder].name] = true
	}
	return slices.Sorted(maps.Keys(found))
}
