package surface

import (
	"os/exec"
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
	wantKept(t, `^[a-z-]+:|^[A-Z]+ \?=`, read(t, oldTree, "Makefile"), read(t, thisTree, "Makefile"))
}

// The page is generated from the code, and other suites compare it with what the processes serve.
func TestMetricsKeepTheirNamesTypesAndLabels(t *testing.T) {
	wantKept(t, "^\\| `steading_([^|]*\\|){4}", read(t, oldTree, "docs/metrics.md"), read(t, thisTree, "docs/reference/metrics.md"))
}

func TestProgramsKeepTheirFlagsAndDefaults(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the programs of two versions; not under -short")
	}
	for _, command := range []string{
		"functions/cmd", "providers/runtime/cmd", "providers/forgejo/cmd", "providers/runtime/cmd/seal",
		"package/cmd/build save", "package/cmd/build push", "cluster/local/cmd/steading-local up",
	} {
		t.Run(command, func(t *testing.T) {
			wantKept(t, `^ {6}--\S+`, help(t, oldTree, command), help(t, thisTree, command))
		})
	}
}

func help(t *testing.T, tree, command string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "go", strings.Fields("run -trimpath ./"+command+" --help")...)
	cmd.Dir = tree
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s in %s: %v: %s", cmd, tree, err, out)
	}
	return string(out)
}
