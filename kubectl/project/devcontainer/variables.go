package devcontainer

import (
	"cmp"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/steading-dev/steading/internal/shellword"
)

var variable = regexp.MustCompile(`\$\{([A-Za-z]+)(?::([^:{}]*)(?::([^{}]*))?)?\}`)

// expand replaces the variables that the dev container specification defines, except for containerEnv. It leaves other variables for the
// shell. The result local reports whether a value came from the caller's environment variables, and so may be secret.
func (p *Plan) expand(text string) (expanded string, local bool) {
	expanded = variable.ReplaceAllStringFunc(text, func(whole string) string {
		switch parts := variable.FindStringSubmatch(whole); parts[1] {
		case "localEnv", "env":
			value := os.Getenv(parts[2])
			local = local || value != ""
			return cmp.Or(value, parts[3])
		case "localWorkspaceFolder":
			return p.Workspace
		case "localWorkspaceFolderBasename":
			return filepath.Base(p.Workspace)
		case "containerWorkspaceFolder":
			return p.Folder
		case "containerWorkspaceFolderBasename":
			return path.Base(p.Folder)
		case "devcontainerId": // A constant suffices: each environment has its own volumes.
			return "dev"
		default:
			return whole
		}
	})
	return expanded, local
}

// text is like [Plan.expand], but omits the result local. It is for images, paths and names, which are not secret.
func (p *Plan) text(text string) string {
	expanded, _ := p.expand(text)
	return expanded
}

// local returns the absolute local path for a path in devcontainer.json, which is relative to that file's directory.
func (p *Plan) local(name string) string {
	if name = filepath.FromSlash(p.text(name)); filepath.IsAbs(name) {
		return name
	}
	return filepath.Join(filepath.Dir(p.Path), name)
}

// inShell returns text as a shell word, with each containerEnv reference replaced by the corresponding shell variable.
func inShell(text string) string {
	var word strings.Builder
	done := 0
	for _, at := range variable.FindAllStringIndex(text, -1) {
		if parts := variable.FindStringSubmatch(text[at[0]:at[1]]); parts[1] == "containerEnv" && shellName.MatchString(parts[2]) {
			word.WriteString(shellword.QuoteIfNeeded(text[done:at[0]]) + `${` + parts[2] + `:-` + shellword.QuoteIfNeeded(parts[3]) + `}`)
			done = at[1]
		}
	}
	return word.String() + shellword.QuoteIfNeeded(text[done:])
}

var shellName = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_]*$`)
