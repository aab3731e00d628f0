package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
)

// A skip is a test that did not run. If a package exits before its tests, test is empty.
type skip struct{ test, reason string }

// skipList returns the skipped tests, grouped by reason, and the number of slow tests that were left out.
func skipList(outcomes []outcome) string {
	byReason := map[string][]string{}
	slow := 0
	for _, o := range outcomes {
		for _, res := range o.results {
			slow += res.slow
			for _, s := range res.skips {
				byReason[s.reason] = append(byReason[s.reason], strings.TrimSpace(res.name+" "+s.test))
			}
		}
	}
	var b strings.Builder
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		fmt.Fprintf(&b, "Skipped: %s\n", reason)
		for _, test := range slices.Sorted(slices.Values(byReason[reason])) {
			fmt.Fprintf(&b, "    %s\n", test)
		}
	}
	if slow > 0 {
		fmt.Fprintf(&b, "Slow tests that were left out: %d. They run in make test-ci, or when ONLY selects their directories.\n", slow)
	}
	return b.String()
}

// logPrefix matches the file and line with which the testing package begins each message.
var logPrefix = regexp.MustCompile(`^\s*\S+\.go:\d+: `)

// lastMessage returns the last message of a test, in one line. For a skipped test, that is the reason.
func (res *result) lastMessage(test string) string {
	var words []string
	for _, e := range res.said {
		if e.Test != test || strings.HasPrefix(strings.TrimSpace(e.Output), "--- ") {
			continue
		}
		if test == "" || logPrefix.MatchString(e.Output) {
			words = nil
		}
		words = append(words, strings.Fields(logPrefix.ReplaceAllString(e.Output, ""))...)
	}
	if len(words) == 0 {
		return "no reason was given"
	}
	return strings.Join(words, " ")
}
