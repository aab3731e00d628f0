package build

import (
	"regexp"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/template"

	"github.com/steading-dev/steading/kubectl/project/dockerfile"
)

// An imageReference is a place where a Dockerfile names an image: in FROM, COPY --from or RUN --mount.
type imageReference struct {
	// image is the image's name after build arguments have been expanded.
	image string
	// start and end are the offsets of the unexpanded name in the Dockerfile.
	start, end int
}

var fromOption = regexp.MustCompile(`^--(?:mount=(?:\S*,)?)?from=([^,]+)`)

// referencesIn returns the images that a Dockerfile uses, in order. It omits the Dockerfile's own stages. Args are the build arguments.
func referencesIn(text string, args map[string]string) (all []imageReference) {
	var stages []string
	global, inStage := map[string]string{}, false
	add := func(w dockerfile.Word) {
		image := expandArgs(w.Text, global)
		if image != "" && !slices.Contains(stages, strings.ToLower(image)) {
			all = append(all, imageReference{image: image, start: w.Start, end: w.Start + len(w.Text)})
		}
	}
	for _, words := range dockerfile.Split(text) {
		flags, operands := dockerfile.SplitFlags(words[1:])
		switch name := strings.ToUpper(words[0].Text); {
		case name == "ARG" && !inStage:
			declareArgs(operands, args, global)
		case name == "FROM" && len(operands) > 0:
			inStage = true
			add(operands[0])
			if len(operands) == 3 {
				stages = append(stages, strings.ToLower(operands[2].Text))
			}
		case name == "COPY", name == "RUN":
			for _, flag := range flags {
				if at := fromOption.FindStringSubmatchIndex(flag.Text); at != nil {
					add(dockerfile.Word{Text: flag.Text[at[2]:at[3]], Start: flag.Start + at[2]})
				}
			}
		}
	}
	return all
}

// declareArgs adds the arguments of an ARG instruction to declared. A given value overrides the default.
func declareArgs(operands []dockerfile.Word, given, declared map[string]string) {
	for _, w := range operands {
		name, fallback, hasDefault := strings.Cut(w.Text, "=")
		if value, found := given[name]; found {
			declared[name] = value
		} else if hasDefault {
			declared[name] = expandArgs(fallback, declared)
		}
	}
}

// expandArgs substitutes the values of build arguments in text, and removes quotes. It returns "" for a form of substitution that only
// BuildKit supports.
func expandArgs(text string, values map[string]string) string {
	expanded, err := template.Substitute(text, func(name string) (string, bool) { return values[name], true })
	if err != nil {
		return ""
	}
	return strings.NewReplacer(`"`, "", "'", "").Replace(expanded)
}
