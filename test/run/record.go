package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
)

// A record holds the events of an earlier run, by the directory of their package. A run that continues it repeats only the skipped tests.
type record map[string][]event

func readRecord(path string) (record, error) {
	content, err := os.ReadFile(path) //nolint:gosec // The user names the file.
	if err != nil {
		return nil, fmt.Errorf("cannot read the results of the earlier run: %w", err)
	}
	rec := record{}
	for line := range bytes.Lines(content) {
		var e event
		if json.Unmarshal(line, &e) == nil && e.Package != "" {
			dir := strings.TrimPrefix(e.Package, modulePath)
			rec[dir] = append(rec[dir], e)
		}
	}
	return rec, nil
}

// finished returns the top-level tests of a package that failed, or that passed without skipping a subtest.
func (rec record) finished(dir string) []string {
	var finished, skipped []string
	for _, e := range rec[dir] {
		switch {
		case e.Action == "skip":
			skipped = append(skipped, e.topLevel())
		case e.Test == "" || e.Test != e.topLevel():
		case e.Action == "fail", e.Action == "pass" && !slices.Contains(skipped, e.Test):
			finished = append(finished, e.Test)
		}
	}
	return finished
}

// remaining limits the suites to the tests that the earlier run did not finish. It drops the packages and suites that have none.
func (rec record) remaining(suites []suite) []suite {
	var left []suite
	for _, s := range suites {
		if slices.ContainsFunc(s.dirs, func(dir string) bool { return rec[dir] != nil }) {
			left = append(left, rec.split(s)...)
		} else {
			left = append(left, s)
		}
	}
	return left
}

// split returns the unfinished tests of a suite. The flag -run applies to all packages of a call, so two packages go into different suites
// if one needs a test whose name the other has finished.
func (rec record) split(s suite) []suite {
	type call struct{ dirs, run, finished []string }
	var calls []*call
	for _, dir := range s.dirs {
		finished := rec.finished(dir)
		run := without(load(dir, s.tags).tests(), finished)
		if len(run) == 0 {
			continue
		}
		i := slices.IndexFunc(calls, func(c *call) bool { return !overlap(c.run, finished) && !overlap(c.finished, run) })
		if i < 0 {
			i = len(calls)
			calls = append(calls, &call{})
		}
		calls[i].dirs = append(calls[i].dirs, dir)
		calls[i].run = append(calls[i].run, run...)
		calls[i].finished = append(calls[i].finished, finished...)
	}
	suites := make([]suite, 0, len(calls))
	for _, c := range calls {
		s.dirs = c.dirs
		s.run = "^(" + strings.Join(c.run, "|") + ")$"
		suites = append(suites, s)
	}
	return suites
}

func overlap(a, b []string) bool { return len(without(a, b)) < len(a) }

// outcome returns the results of the finished tests, so that the summary covers both runs and counts each test once.
func (rec record) outcome() outcome {
	o := outcome{suite: suite{name: "the earlier run"}}
	for _, dir := range slices.Sorted(maps.Keys(rec)) {
		res, finished := &result{name: dir}, rec.finished(dir)
		for _, e := range rec[dir] {
			if e.Test == "" || slices.Contains(finished, e.topLevel()) {
				res.add(e)
			}
		}
		if res.passed+res.failed > 0 {
			o.results = append(o.results, res)
		}
	}
	return o
}
