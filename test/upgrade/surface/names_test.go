package surface

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// wantKept expects every match of a pattern in the old text to be one in the new text.
func wantKept(t *testing.T, pattern, old, now string) {
	t.Helper()
	find := regexp.MustCompile("(?m)" + pattern).FindAllString
	had, has := find(old, -1), find(now, -1)
	if len(had) == 0 {
		t.Fatalf("nothing in the release matches %s", pattern)
	}
	for _, name := range had {
		if !slices.Contains(has, name) {
			t.Errorf("gone or changed since the release: %s", name)
		}
	}
}

func TestMakeKeepsItsTargetsAndVariables(t *testing.T) {
	eachRelease(t, func(t *testing.T, oldTree string) {
		wantKept(t, `^[a-z-]+:|^[A-Z]+ \?=`, read(t, oldTree, "Makefile"), read(t, thisTree, "Makefile"))
	})
}

// The page is generated from the code, and other suites compare it with what the processes serve.
func TestMetricsKeepTheirNamesTypesAndLabels(t *testing.T) {
	const row, page = "^\\| `steading_([^|]*\\|){4}", "docs/reference/metrics.md"
	wantKept(t, row, read(t, firstTree, "docs/metrics.md")+read(t, lastTree, page), read(t, thisTree, page))
}

func TestProgramsKeepTheirFlagsAndDefaults(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the programs of three versions; not under -short")
	}
	inBoth := []string{
		"functions/cmd", "providers/runtime/cmd", "providers/forgejo/cmd", "providers/runtime/cmd/seal",
		"package/cmd/build save", "package/cmd/build push", "cluster/local/cmd/steading-local up",
	}
	for _, command := range append(inBoth, "providers/engine/cmd", "providers/backup/cmd", "package/cmd/build plugin") {
		t.Run(command, func(t *testing.T) {
			old := help(t, lastTree, command)
			if slices.Contains(inBoth, command) {
				old += help(t, firstTree, command)
			}
			wantKept(t, `^ {6}--\S+`, old, help(t, thisTree, command))
		})
	}
}

func TestThePluginKeepsItsCommandsAndFlags(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the plugin of two versions; not under -short")
	}
	old, now := program(t, lastTree, "cluster/cmd/kubectl-steading"), program(t, thisTree, "cluster/cmd/kubectl-steading")
	// Cobra's completion lists commands and flags, each at the beginning of a line.
	const listed = `^[-a-zA-Z]+\t`
	commands := run(t, old, "__complete", "")
	wantKept(t, listed, commands, run(t, now, "__complete", ""))
	for _, command := range regexp.MustCompile("(?m)"+listed).FindAllString(commands, -1) {
		flags := []string{"__complete", strings.TrimSpace(command), "-"}
		wantKept(t, listed, run(t, old, flags...), run(t, now, flags...))
	}
}

// Scripts name commands by their paths, in go run and go install.
func TestCommandsKeepTheirPaths(t *testing.T) {
	eachRelease(t, func(t *testing.T, oldTree string) {
		for _, pattern := range []string{"cluster/cmd/*", "cluster/*/cmd/*", "package/cmd/*", "providers/*/cmd", "providers/*/cmd/*"} {
			mains, _ := fs.Glob(os.DirFS(oldTree), pattern+"/main.go")
			for _, main := range mains {
				if !strings.Contains(read(t, thisTree, main), "\npackage main\n") {
					t.Errorf("%s is no command any more", main)
				}
			}
		}
	})
}

// program builds a command, and returns its file.
func program(t *testing.T, tree, command string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "program")
	run(t, "go", "build", "-C", tree, "-trimpath", "-o", file, "./"+command)
	return file
}

func run(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), program, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s %s: %v: %s", program, args, err, out)
	}
	return string(out)
}

func help(t *testing.T, tree, command string) string {
	t.Helper()
	return run(t, "go", append([]string{"run", "-C", tree, "-trimpath"}, strings.Fields("./"+command+" --help")...)...)
}
