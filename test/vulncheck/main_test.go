package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// scanOutput is govulncheck output with two advisories. The code of one is called from two places, and the package of the other is only
// imported.
const scanOutput = `{"config": {"protocol_version": "v1.0.0"}}
{"osv": {"id": "GO-1", "summary": "Panic in Parse"}}
{"finding": {"osv": "GO-1", "fixed_version": "v1.2.0", "trace": [{"module": "example.com/lib", "version": "v1.1.0"}]}}
{"finding": {"osv": "GO-2", "trace": [{"module": "example.com/other", "package": "example.com/other"}]}}
{"finding": {"osv": "GO-1", "fixed_version": "v1.2.0", "trace": [{"module": "example.com/lib", "function": "Parse"}, {"package": "ours/a"}]}}
{"finding": {"osv": "GO-1", "fixed_version": "v1.2.0", "trace": [{"module": "example.com/lib", "function": "Load"}, {"package": "ours/b"}]}}
`

func TestOnlyACurrentExceptionAcceptsACalledAdvisory(t *testing.T) {
	advisories, err := calledAdvisories(strings.NewReader(scanOutput))
	if err != nil {
		t.Fatal(err)
	}
	now := time.Date(2027, 3, 31, 12, 0, 0, 0, time.UTC)
	for name, c := range map[string]struct {
		exceptions   string
		wantFailures int
		wantLine     string
	}{
		"NoException":   {"", 1, "Reachable from ours/a; run go get example.com/lib@v1.2.0"},
		"LastDay":       {"[{module: example.com/lib, ids: [GO-1], reason: r, review: 2027-03-31}]", 0, "GO-1: accepted until 2027-03-31"},
		"Expired":       {"[{module: example.com/lib, ids: [GO-1], reason: r, review: 2027-03-30}]", 1, "expired on 2027-03-30"},
		"OtherModule":   {"[{module: stdlib, ids: [GO-1], reason: r, review: 2027-03-31}]", 1, "FAIL GO-1: Panic in Parse"},
		"OtherAdvisory": {"[{module: example.com/lib, ids: [GO-3], reason: r, review: 2027-03-31}]", 1, "GO-3: not reported"},
	} {
		t.Run(name, func(t *testing.T) {
			exceptions, err := parseExceptions([]byte(c.exceptions))
			if err != nil {
				t.Fatal(err)
			}
			var out strings.Builder
			if got := report(&out, advisories, exceptions, now); got != c.wantFailures {
				t.Errorf("got %d failures, want %d", got, c.wantFailures)
			}
			if !strings.Contains(out.String(), c.wantLine) {
				t.Errorf("the report does not contain %q:\n%s", c.wantLine, &out)
			}
		})
	}
}

func TestAnIncompleteScanIsAnError(t *testing.T) {
	for _, output := range []string{"", scanOutput[:len(scanOutput)-10]} {
		if _, err := calledAdvisories(strings.NewReader(output)); err == nil {
			t.Errorf("accepted the output %q", output)
		}
	}
}

func TestAnExceptionNeedsAReasonAndADate(t *testing.T) {
	for _, text := range []string{"[{module: m, ids: [GO-1], review: 2027-03-31}]", "[{module: m, ids: [GO-1], reason: r, review: soon}]"} {
		if _, err := parseExceptions([]byte(text)); err == nil || !strings.Contains(err.Error(), "entry 1 needs") {
			t.Errorf("%s: got %v, want an error that names the entry", text, err)
		}
	}
}

func TestTheExceptionFileIsValid(t *testing.T) {
	text, err := os.ReadFile("../../.ci/vulnerabilities.yaml")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := parseExceptions(text); err != nil {
		t.Error(err)
	}
}

func TestADirectoryIsADatabaseOnlyWithAdvisories(t *testing.T) {
	dir := t.TempDir()
	if _, err := databaseURL(dir); err == nil || !strings.Contains(err.Error(), "contains no advisories") {
		t.Errorf("got %v, want an error for the empty directory", err)
	}
	if err := os.WriteFile(filepath.Join(dir, "GO-2026-0001.json"), []byte("{}"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got, err := databaseURL(dir); err != nil || got != "file://"+dir {
		t.Errorf("got %q and %v, want a file URL", got, err)
	}
}
