package compose

import (
	"fmt"
	"strings"
	"testing"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// numbered repeats a format for the numbers 1 to n. The format's arguments are the number and the two before it.
func numbered(n int, format string) string {
	var text strings.Builder
	for i := 1; i <= n; i++ {
		fmt.Fprintf(&text, format+"%.0[1]s", "", i, i-1, max(i-2, 0))
	}
	return text.String()
}

func TestOversizedInputIsRefusedWithItsLimit(t *testing.T) {
	const first = "services:\n  s0: {image: x}\n"
	for want, project := range map[string]files{
		"there are 10001 services": {"compose.yaml": first + numbered(10000, "  s%[2]d: {image: x}\n")},
		"there are 257 services":   {"compose.yaml": first + "include: [more.yaml]", "more.yaml": "services:\n" + numbered(256, "  s%[2]d: {image: x}\n")},
		"b.yaml: service s33 extends": {
			"compose.yaml": "include: [{path: [sub/a.yaml]}]",
			"sub/a.yaml":   "services: {a: {extends: {file: b.yaml, service: s200}}}",
			"sub/b.yaml":   first + numbered(200, "  s%[2]d: {extends: s%[3]d}\n"),
		},
		"more than 64 levels":   {"compose.yaml": first + "x-a: " + strings.Repeat("[", 5000) + strings.Repeat("]", 5000)},
		"chain of more than 32": {"compose.yaml": first + numbered(33, "  s%[2]d: {extends: s%[3]d}\n")},
		"25000 entries":         {"compose.yaml": first + "x-a:\n" + numbered(25000, "  V%[2]d: a\n")},
		"more than 4 MiB":       {"compose.yaml": first, ".env": "A=a\n" + strings.Repeat("A=$A$A\n", 60)},
		"more than 16 MiB":      {"compose.yaml": first + "x-a: " + strings.Repeat("$A", 200), ".env": "A=" + strings.Repeat("a", 100000)},
	} {
		if _, err := Load(t.Context(), Source{Dir: project.write(t)}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %.300v, want %q", err, want)
		}
	}
	translate(t, files{"compose.yaml": first + numbered(32, "  s%[2]d: {extends: {service: s%[3]d}}\n")}).want(t, Kept)
}

func TestAVariableThatLinuxWouldRejectIsNamed(t *testing.T) {
	const longest = 128<<10 - len("BIG=\x00")
	project := files{"compose.yaml": "services: {a: {image: x, env_file: a.env}}", "a.env": "BIG=" + strings.Repeat("a", longest)}
	translate(t, project).want(t, Kept)
	project["a.env"] += "a"
	translate(t, project).want(t, Refused, "the variable BIG has 131072 bytes")
}

// compose-go alone would follow more than 10^13 paths.
func TestDenseDependenciesAreLoaded(t *testing.T) {
	text := "services:\n  s0: {image: x}\n  s1: {image: x}\n" + strings.SplitN(numbered(steading.MaxServices-1, "  s%[2]d: {image: x, depends_on: [s%[3]d, s%[4]d]}\n"), "\n", 2)[1]
	s := translate(t, files{"compose.yaml": text})
	s.want(t, Kept)
	edges := 0
	for _, service := range s.Spec.Services {
		edges += len(service.DependsOn)
	}
	if want := 2 * (steading.MaxServices - 2); edges != want {
		t.Errorf("got %d dependencies, want %d", edges, want)
	}
}

func TestDependenciesAreChecked(t *testing.T) {
	for services, want := range map[string]string{
		"a: {image: x, depends_on: [b]}, b: {image: x, links: [a]}":    "cycle detected: a -> b -> a",
		"a: {image: x, depends_on: [a]}":                               "cycle detected: a -> a",
		"a: {image: x, depends_on: [b]}":                               `undefined service "b"`,
		"a: {image: x, depends_on: [b]}, b: {image: x, profiles: [p]}": "which a profile disables",
		"a: {image: x, depends_on: {b: {condition: service_started, required: false}}}, b: {image: x, profiles: [p], depends_on: [c]}": "<nil>",
	} {
		if _, err := Load(t.Context(), Source{Dir: files{"compose.yaml": "services: {" + services + "}"}.write(t)}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", services, err, want)
		}
	}
}
