package main

import (
	"fmt"
	"slices"
	"strings"
)

// A recap shows the last lines of the first failed tests. These constants limit the number of tests, the lines per test, and the line
// width.
const recapTests, recapLines, recapWidth = 5, 6, 400

// recaps returns a summary of why packages failed, for the end of a run. By then their full output is far above, mixed with that of other
// packages.
func recaps(outcomes []outcome) string {
	var b strings.Builder
	for _, o := range outcomes {
		for _, res := range o.results {
			if res.failed > 0 {
				b.WriteString(res.recap())
			}
		}
	}
	return b.String()
}

func (res *result) recap() string {
	var b strings.Builder
	fmt.Fprintf(&b, "Why %s failed:\n", res.name)
	told := 0
	for _, v := range res.verdicts {
		// Skip tests without output, such as a parent that fails only through its subtests.
		if lines := res.lastLines(v.Test); v.Action == "fail" && lines != "" && told < recapTests {
			fmt.Fprintf(&b, "--- FAIL: %s\n%s", v.Test, lines)
			told++
		}
	}
	return b.String() + res.lastLines("") + "\n"
}

// lastLines returns the last output lines of a test, or of the package outside its tests.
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
