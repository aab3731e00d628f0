package surface

import (
	"fmt"
	"path"
	"regexp"
	"strings"
	"testing"
)

var (
	makeTarget   = regexp.MustCompile(`(?m)^([a-z-]+):`)
	makeVariable = regexp.MustCompile(`(?m)^([A-Z_]+) \?=`)
	// metricRow matches a row of the metrics table. It captures the name, the process, the type and the labels.
	metricRow = regexp.MustCompile("(?m)^\\| (`steading_(?:[^|]*\\|){3}[^|]*) \\|")
)

// names returns the names that scripts and dashboards refer to: make targets and variables, metrics, packages, and the paths of commands.
func names(t *testing.T, tree string) (lines []string) {
	t.Helper()
	add := func(kind string, pattern *regexp.Regexp, file string) {
		matches := pattern.FindAllStringSubmatch(read(t, tree, file), -1)
		if len(matches) == 0 {
			t.Fatalf("%s has no %s", file, kind)
		}
		for _, m := range matches {
			lines = append(lines, kind+" "+strings.ReplaceAll(m[1], "`", ""))
		}
	}
	add("make target", makeTarget, "Makefile")
	add("make variable", makeVariable, "Makefile")
	// Read the metrics from the documentation page. It is generated from the code, and other tests compare it with what the processes
	// serve.
	add("metric", metricRow, "docs/reference/metrics.md")

	for _, file := range glob(t, tree, "package/*/crossplane.yaml") {
		p := parse[struct {
			Kind     string
			Metadata struct{ Name string }
		}](t, read(t, tree, file))
		lines = append(lines, fmt.Sprintf("package %s %s", p.Kind, p.Metadata.Name))
	}
	// Scripts name commands by their paths, in go run and go install.
	var mains []string
	for _, folder := range []string{"cluster", "cluster/*", "functions", "kubectl", "local", "package", "providers/*"} {
		mains = append(mains, folder+"/cmd/main.go", folder+"/cmd/*/main.go")
	}
	for _, file := range glob(t, tree, mains...) {
		if strings.Contains(read(t, tree, file), "\npackage main\n") {
			lines = append(lines, "command "+path.Dir(file))
		}
	}
	return lines
}
