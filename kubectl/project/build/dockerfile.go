package build

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/steading-dev/steading/kubectl/project/dockerfile"
)

// An instruction is a line of a Dockerfile.
type instruction struct {
	// name is the instruction's keyword in upper case, such as COPY.
	name        string
	flags, args []string
}

// flag returns the values of a flag.
func (in instruction) flag(name string) (values []string) {
	for _, f := range in.flags {
		if value, ok := strings.CutPrefix(f, "--"+name+"="); ok {
			values = append(values, value)
		}
	}
	return values
}

// A stage holds the instructions that follow a FROM, preceded by those of its parent stage.
type stage struct {
	name  string
	steps []instruction
}

// unsupportedSyntax matches unsupported Dockerfile syntax: a custom escape character, here-documents, ONBUILD triggers, a stage named by a
// variable, and a word that continues on the next line.
var unsupportedSyntax = regexp.MustCompile(`(?im)^\s*(#\s*escape\s*=|ONBUILD\s)|<<|from=\S*[$"']|\S\\[ \t]*\r?\n+[^\s]`)

// stagesOf parses a Dockerfile into stages. It returns nil if the Dockerfile uses unsupported syntax.
func stagesOf(text string) (all []stage) {
	if unsupportedSyntax.MatchString(text) {
		return nil
	}
	for _, words := range dockerfile.Split(text) {
		switch in := instructionOf(words); {
		case in.name == "FROM" && len(in.args) > 0:
			if len(all) > 0 && strings.Contains(in.args[0], "$") && !strings.Contains(in.args[0], ":") {
				return nil // The variable may expand to a stage name, which is unsupported.
			}
			next := stage{steps: slices.Clone(findStage(all, in.args[0]).steps)}
			if len(in.args) == 3 {
				next.name = in.args[2]
			}
			all = append(all, next)
		case len(all) > 0:
			all[len(all)-1].steps = append(all[len(all)-1].steps, in)
		}
	}
	return all
}

// findStage returns the stage with the given name or index. For an external image it returns a stage without steps.
func findStage(all []stage, name string) *stage {
	for i, s := range all {
		if strings.EqualFold(s.name, name) || strconv.Itoa(i) == name {
			return &all[i]
		}
	}
	return &stage{}
}

func instructionOf(parsed []dockerfile.Word) instruction {
	words := make([]string, len(parsed))
	for i, w := range parsed {
		words[i] = w.Text
	}
	in := instruction{name: strings.ToUpper(words[0]), args: words[1:]}
	for len(in.args) > 0 && strings.HasPrefix(in.args[0], "--") {
		in.flags, in.args = append(in.flags, in.args[0]), in.args[1:]
	}
	var list []string
	if json.Unmarshal([]byte(strings.Join(in.args, " ")), &list) == nil {
		in.args = list
	}
	return in
}

// resolve returns the absolute form of a path in the image, or "" if that cannot be determined from the Dockerfile.
func resolve(folder, name string) string {
	switch {
	case strings.ContainsAny(name, `$"'\`):
		return ""
	case path.IsAbs(name):
		return path.Clean(name)
	case folder == "":
		return ""
	default:
		return path.Join(folder, name)
	}
}
