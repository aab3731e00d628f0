package surface

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/steading-dev/steading/local/toolchain"
	"github.com/steading-dev/steading/package/build"
	"github.com/steading-dev/steading/test/harness/slow"
)

// programs maps each binary that users run to its package.
var programs = map[string]string{
	"function-steading": "functions/cmd",
	"provider-runtime":  "providers/runtime/cmd",
	"provider-forgejo":  "providers/forgejo/cmd",
	"provider-engine":   "providers/engine/cmd",
	"provider-backup":   "providers/backup/cmd",
	"seal":              "providers/runtime/cmd/seal",
	"build":             "package/cmd/build",
	"steading-local":    "local/cmd/steading-local",
	"kubectl-steading":  "kubectl/cmd/kubectl-steading",
}

// flags returns a line for each command and flag in a binary's help, and for each flag's shorthand, default and environment variable.
func flags(t *testing.T, tree string) (lines []string) {
	t.Helper()
	slow.Test(t)
	dependOn(t, tree, "agent", "apis", "functions", "gate", "internal", "kubectl", "local", "package", "providers")
	for name, path := range programs {
		content, err := build.Options{RepoDir: tree, BuildFlags: toolchain.BuildFlags()}.Binary(t.Context(), "./"+path)
		must(t, err)
		built := program{t, filepath.Join(t.TempDir(), name)}
		must(t, os.WriteFile(built.file, content, 0o700))
		offered := built.offered()
		if len(offered) < 2 {
			t.Fatalf("the help of %s shows no flag", name)
		}
		for _, line := range offered {
			lines = append(lines, strings.Join(strings.Fields(name+" "+line), " "))
		}
	}
	return lines
}

type program struct {
	t    *testing.T
	file string
}

func (p program) run(args ...string) string {
	p.t.Helper()
	cmd := exec.CommandContext(p.t.Context(), p.file, args...)
	// Fix HOME, because some defaults start with the home directory. Set a large width, so that kong prints each flag on one line.
	cmd.Env = []string{"HOME=/HOME", "COLUMNS=1000"}
	out, err := cmd.CombinedOutput()
	if err != nil {
		p.t.Fatalf("%s %s: %v: %s", p.file, args, err, out)
	}
	return string(out)
}

var (
	kongCommand = regexp.MustCompile(`(?m)^  ([a-z][a-z-]*)(?: |$)`)
	// kongFlag matches a flag in kong's help. It captures the shorthand, the negation, the name, the default or a placeholder, and the help
	// text.
	kongFlag        = regexp.MustCompile(`(?m)^ +(?:(-\w), )?--(\[no-\])?([\w-]+)(?:=(\S+))?(.*)$`)
	kongPlaceholder = regexp.MustCompile(`^[A-Z][A-Z0-9=_;,.-]*$`)
	kongVariable    = regexp.MustCompile(`\((\$\w+)\)`)

	// cobraCommand matches a command in cobra's shell completion output.
	cobraCommand = regexp.MustCompile(`(?m)^([a-z][a-z-]*)\t`)
	// cobraFlag matches a flag in cobra's help. It captures the shorthand, the name and the help text.
	cobraFlag    = regexp.MustCompile(`(?m)^  (?:(-\w), |    )(--[\w-]+)(.*)$`)
	cobraDefault = regexp.MustCompile(`\(default ("[^"]*"|\S+)\)$`)
)

// offered parses the help in the format of the binary's flag library.
func (p program) offered() []string {
	if strings.Contains(p.run("--help"), "Show context-sensitive help.") {
		return p.kong()
	}
	return p.cobra()
}

func (p program) kong(command ...string) []string {
	help, prefix := p.run(append(command, "--help")...), strings.Join(command, " ")
	lines := []string{prefix}
	for _, m := range kongFlag.FindAllStringSubmatch(help, -1) {
		value := m[4]
		if kongPlaceholder.MatchString(value) {
			value = ""
		}
		lines = append(lines, flagLines(prefix+" --"+m[3], m[1], value)...)
		if m[2] != "" {
			lines = append(lines, prefix+" --no-"+m[3])
		}
		if variable := submatch(kongVariable, m[5]); variable != "" {
			lines = append(lines, prefix+" --"+m[3]+" is also "+variable)
		}
	}
	if _, commands, ok := strings.Cut(help, "\nCommands:\n"); ok && len(command) == 0 {
		for _, m := range kongCommand.FindAllStringSubmatch(commands, -1) {
			lines = append(lines, p.kong(m[1])...)
		}
	}
	return lines
}

func (p program) cobra(command ...string) []string {
	help, prefix := p.run(append(command, "--help")...), strings.Join(command, " ")
	if prefix == "options" { // The options command lists the plugin's global flags.
		help = p.run(prefix)
	}
	lines := []string{prefix}
	for _, m := range cobraFlag.FindAllStringSubmatch(help, -1) {
		lines = append(lines, flagLines(prefix+" "+m[2], m[1], submatch(cobraDefault, m[3]))...)
	}
	// List the subcommands by completing "help COMMAND". Completing the command itself would query a cluster for names.
	for _, m := range cobraCommand.FindAllStringSubmatch(p.run(slices.Concat([]string{"__complete", "help"}, command, []string{""})...), -1) {
		lines = append(lines, p.cobra(slices.Concat(command, m[1:])...)...)
	}
	return lines
}

func flagLines(name, letter, value string) []string {
	lines := []string{name}
	if letter != "" {
		lines = append(lines, name+" is also "+letter)
	}
	if d, err := time.ParseDuration(value); err == nil && value != "0" { // kong prints 5m where cobra prints 5m0s.
		value = d.String()
	}
	if value != "" {
		lines = append(lines, name+" has the default "+value)
	}
	return lines
}

func submatch(pattern *regexp.Regexp, text string) string {
	if m := pattern.FindStringSubmatch(text); m != nil {
		return m[1]
	}
	return ""
}
