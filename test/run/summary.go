package main

import (
	"cmp"
	"fmt"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"time"
)

// slowestTests is the maximum number of tests that the summary lists. It lists none that took less than a second.
const slowestTests = 20

// summary reports where the time was spent, what was skipped and what failed. The causes of failures come last, so that the end of a
// truncated log has them. The last line has the counts, which scripts read.
func summary(outcomes []outcome, took time.Duration, causes string) string {
	var b strings.Builder
	if slow := slowest(outcomes); len(slow) > 0 {
		b.WriteString("Slowest tests:\n")
		for _, e := range slow {
			fmt.Fprintf(&b, "%9s  %s %s\n", rounded(e.took()), strings.TrimPrefix(e.Package, modulePath), e.Test)
		}
	}
	b.WriteString(skipList(outcomes))
	b.WriteString("Suites, with wall time and processor time outside containers:\n")
	var failed []string
	byPart := map[string][]outcome{}
	for _, o := range outcomes {
		fmt.Fprintf(&b, "%9s %9s  %-5s %s\n", rounded(o.wall), rounded(o.processor), total(o).verdict(), o.name)
		byPart[o.part] = append(byPart[o.part], o)
		for _, res := range o.results {
			if res.failed > 0 {
				failed = append(failed, res.name)
			}
		}
	}
	for _, p := range parts {
		if some := byPart[p.name]; some != nil {
			fmt.Fprintf(&b, "%-5s part %s: %s\n", total(some...).verdict(), p.name, total(some...))
		}
	}
	fmt.Fprintf(&b, "%s in all, on %d cores of %s\n", rounded(took), runtime.GOMAXPROCS(0), processor())
	b.WriteString(causes)
	if len(failed) > 0 {
		fmt.Fprintf(&b, "failed: %s\n", strings.Join(failed, ", "))
	}
	fmt.Fprintln(&b, total(outcomes...))
	return b.String()
}

func total(outcomes ...outcome) counts {
	var c counts
	for _, o := range outcomes {
		for _, res := range o.results {
			c = counts{c.passed + res.passed, c.failed + res.failed, c.skipped + res.skipped}
		}
	}
	return c
}

// slowest returns the results of the top-level tests and their direct subtests, such as end-to-end tests. It includes only tests that
// actually ran, and no cached results.
func slowest(outcomes []outcome) []event {
	var all []event
	for _, o := range outcomes {
		for _, res := range o.results {
			if !res.cached {
				all = append(all, res.verdicts...)
			}
		}
	}
	all = slices.DeleteFunc(all, func(e event) bool { return e.Elapsed < 1 || e.Test == storiesTest || strings.Count(e.Test, "/") > 1 })
	slices.SortStableFunc(all, func(a, b event) int { return cmp.Compare(b.Elapsed, a.Elapsed) })
	return all[:min(len(all), slowestTests)]
}

func rounded(d time.Duration) string {
	if d >= time.Minute {
		return d.Round(time.Second).String()
	}
	return fmt.Sprintf("%.1fs", d.Seconds())
}

// processor returns the CPU model, or the architecture if there is none. Linux reports no model on arm64.
func processor() string {
	cpuinfo, _ := os.ReadFile("/proc/cpuinfo")
	if model := regexp.MustCompile(`model name\s*: (.+)`).FindSubmatch(cpuinfo); model != nil {
		return string(model[1])
	}
	return runtime.GOARCH
}
