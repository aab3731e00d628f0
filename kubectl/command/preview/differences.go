package preview

import (
	"fmt"
	"slices"
	"strings"
)

// Each section of a comment shows at most maxListed lines, and maxLine characters of each line.
const (
	maxListed = 10
	maxLine   = 300
)

// differences lists the ways in which a preview differs from its pull request. The text of each line is controlled by the pull request's
// author.
type differences struct {
	// compose lists the files that define the services and that the pull request has changed, but whose trusted version the preview uses.
	compose []string
	// Each line of submodules and lfs contains a path and the reason why it was not fetched.
	submodules, lfs []string
	// links lists the symlinks that were removed because they point outside the repository.
	links []string
	// variables lists the variables that the compose file uses but that are not set.
	variables []string
	// data describes the data that the preview has not received from its seed.
	data []string
	// fork is true for a pull request from a fork, whose compose file is never used, regardless of flags.
	fork bool
	// confined is true if the compose file comes from the pull request, and therefore gets only the variables that the workflow names.
	confined bool
}

// variableRemedy returns advice on how to pass a variable from the workflow to the compose file.
func (d differences) variableRemedy() string {
	if d.confined {
		return "name the variable with `--pass-env` in the workflow, or add it to the `--env-file` file"
	}
	return "set the variable in the job, or add it to the `--env-file` file"
}

// A section holds the lines for one kind of difference.
type section struct {
	// label introduces the lines in the CI job's log, and heading introduces them in the pull request comment.
	label, heading string
	lines          []string
}

func (d differences) sections() []section {
	remedy := "To apply them, pass `--compose-from-pull-request` in the workflow."
	if d.fork {
		remedy = "A fork's compose changes apply only after the merge."
	}
	return slices.DeleteFunc([]section{
		{"compose change not applied", "**Compose changes were not applied.** " + remedy + " These files differ from the trusted branch, whose version the preview uses:", d.compose},
		{"data missing", "**The seed's data is incomplete in this preview:**", d.data},
		{"variable not set", "**Variables are not set**, so the compose file uses empty strings. To provide a value, " + d.variableRemedy() + ":", d.variables},
		{"submodule not fetched", "**Submodules are missing.** These directories are empty:", d.submodules},
		{"LFS file not fetched", "**Git LFS files are missing.** These files are only pointers:", d.lfs},
		{"external symbolic link left out", "**Symbolic links were left out**, because they point outside the repository:", d.links},
	}, func(s section) bool { return len(s.lines) == 0 })
}

// paragraphs returns the differences as Markdown, with the lines in code blocks.
func (d differences) paragraphs() (all []string) {
	for _, s := range d.sections() {
		var shown []string
		for _, line := range s.lines[:min(len(s.lines), maxListed)] {
			shown = append(shown, fmt.Sprintf("%.*s", maxLine, strings.Join(strings.Fields(line), " ")))
		}
		if more := len(s.lines) - maxListed; more > 0 {
			shown = append(shown, fmt.Sprintf("and %d more", more))
		}
		all = append(all, s.heading, asCode(strings.Join(shown, "\n")))
	}
	return all
}
