package suites

import (
	"fmt"
	"slices"
	"strings"
)

// A recap has the last lines of the first tests that failed.
const recapTests, recapLines, recapWidth = 5, 6, 400

// recap repeats why a suite failed, for the end of a run: its whole output is by then far up, between that of other suites.
func (res *result) recap(s Suite) string {
	var b strings.Builder
	fmt.Fprintf(&b, "Why %s failed:\n", s)
	told := 0
	for _, test := range res.failedTests {
		// A parent that fails only by its subtests has said nothing.
		if lines := res.lastLines(test); lines != "" && told < recapTests {
			fmt.Fprintf(&b, "--- FAIL: %s\n%s", test, lines)
			told++
		}
	}
	return b.String() + res.lastLines("") + "\n"
}

// lastLines of a test, or of the package outside its tests.
func (res *result) lastLines(test string) string {
	var lines []string
	for _, e := range slices.Backward(res.said) {
		line := strings.TrimSpace(e.Output)
		if e.Test == test && len(lines) < recapLines && line != "" && !strings.HasPrefix(line, "--- FAIL") && !strings.HasPrefix(line, "FAIL") {
			lines = append(lines, fmt.Sprintf("    %.*s\n", recapWidth, line))
		}
	}
	slices.Reverse(lines)
	return strings.Join(lines, "")
}
