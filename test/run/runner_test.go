package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/steading-dev/steading/test/harness/slow"
)

// wantRun runs suites, and expects the last line and phrases in the output. A phrase that begins with ! must be absent.
func wantRun(t *testing.T, args string, suites []suite, last string, phrases ...string) string {
	t.Helper()
	var out strings.Builder
	r := &runner{goCommand: "go", flags: parseFlags(strings.Fields(args)), out: &out}
	got, err := r.run(t.Context(), suites)
	if err != nil || got.String() != last || !strings.HasSuffix(out.String(), "\n"+last+"\n") {
		t.Errorf("got %s, %v; want %q, also as the last line of:\n%s", got, err, last, &out)
	}
	for _, phrase := range phrases {
		if text, absent := strings.CutPrefix(phrase, "!"); strings.Contains(out.String(), text) == absent {
			t.Errorf("want %q in:\n%s", phrase, &out)
		}
	}
	return out.String()
}

func TestARunGoesOnAfterFailuresAndEndsWithTheirCauses(t *testing.T) {
	slow.Test(t)
	enter(t, map[string]string{
		"broken/a_test.go": "package p\nvar _ = nothing",
		"exits/a_test.go":  `package p; import ("os"; "testing"); func TestMain(*testing.M) { println("no platform"); os.Exit(3) }`,
		"absent/a_test.go": `package p; import "testing"; func TestMain(*testing.M) { println("needs root") }`,
		"fails/a_test.go": `package p; import "testing"
			func TestParent(t *testing.T) {
				t.Run("fine", func(t *testing.T) { t.Log("all is well") })
				t.Run("child", func(t *testing.T) { for i := range 100 { t.Log("step", i) }; t.Fatal("the cause") })
			}`,
		"Makefile": "good:\n\t@echo chatter\nbad:\n\t@echo a mutant lives; false\n",
	})
	suites := []suite{
		{name: "unit", dirs: []string{"broken", "exits", "absent", "fails"}},
		{name: "good", target: "good", part: "workflows"},
		{name: "bad", target: "bad", part: "mutants"},
	}
	out := wantRun(t, "", suites, "2 passed, 5 failed, 1 skipped", "Skipped: needs root\n    absent\n", "step 0", "!all is well", "!chatter", "FAIL  part mutants", "ok    part workflows", " cores of ")
	_, recap, _ := strings.Cut(out, " cores of ")
	for _, cause := range []string{"undefined: nothing", "no platform", "--- FAIL: TestParent/child", "the cause", "a mutant lives"} {
		if !strings.Contains(recap, cause) || strings.Contains(recap, "step 0") {
			t.Errorf("want %q, and only last lines, in the recap:\n%s", cause, recap)
		}
	}
	wantRun(t, "-count=many", suites[:1], "0 passed, 1 failed, 0 skipped", "invalid value")
}

func TestOnlyUnitTestsComeFromTheCache(t *testing.T) {
	slow.Test(t)
	enter(t, map[string]string{"a/a_test.go": `package p; import ("os"; "testing"); func TestA(t *testing.T) { t.Log("GOGC is", os.Getenv("GOGC")) }`})
	t.Setenv("GOGC", "123")
	const one = "1 passed, 0 failed, 0 skipped"
	unit := []suite{{name: "unit", dirs: []string{"a"}, cached: true}}
	wantRun(t, "", unit, one, "!GOGC")
	wantRun(t, "-json", unit, one, "skipped (cached)", `"Action":"pass"`)
	wantRun(t, "-count=1 -v", unit, one, "!(cached)", "GOGC is 123")
	wantRun(t, "", []suite{folder("a", "")}, one, "!(cached)")
}

func TestTheUsersPatternsComposeWithOnly(t *testing.T) {
	slow.Test(t)
	m := enter(t, map[string]string{
		"test/scenarios/security/a.go": "package p // harness.Stories",
		"test/scenarios/faults/a.go":   "package p // harness.Stories",
		"test/suites/shared/a_test.go": `package p; import ("testing"; _ "OURS/test/scenarios/security"; _ "OURS/test/scenarios/faults")
			func TestStories(t *testing.T) {
				for _, name := range []string{"security.Escape", "security.Gate", "faults.Escape"} { t.Run(name, func(*testing.T) {}) }
			}`,
	})
	suites, err := m.suites("test", regexp.MustCompile("security"), "")
	must(t, err)
	for _, args := range []string{"-run Escape", "-run=/Escape", "-skip Gate|Other"} {
		wantRun(t, args+" -v", suites, "2 passed, 0 failed, 0 skipped", "PASS: TestStories/security.Escape")
	}
}

func TestTheSlowestTestsAreThoseThatRan(t *testing.T) {
	ran := &result{verdicts: []event{
		{Test: "TestQuick", Elapsed: 0.1}, {Test: "TestSlow", Elapsed: 2},
		{Test: "TestStories/a.B/step", Elapsed: 70}, {Test: "TestStories/a.B", Elapsed: 71}, {Test: "TestStories", Elapsed: 72},
	}}
	cached := &result{cached: true, verdicts: []event{{Test: "TestCached", Elapsed: 99}}}
	got := summary([]outcome{{results: []*result{ran, cached}}}, 0, "")
	if want := "Slowest tests:\n    1m11s   TestStories/a.B\n     2.0s   TestSlow\nSuites"; !strings.HasPrefix(got, want) {
		t.Errorf("got:\n%s\nwant it to begin with:\n%s", got, want)
	}
}
