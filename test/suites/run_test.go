package suites

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// tinyTest reads in each way that a suite does. Files in $SWITCHES, which are no inputs, make it misbehave.
const tinyTest = `package suite

import ("os"; "os/exec"; "testing")

func on(name string) bool { _, err := os.Stat(os.Getenv("SWITCHES") + "/" + name); return err == nil }

func TestMain(m *testing.M) {
	if on("absent") { println("a part is missing"); return }
	os.ReadFile("../early/manifest")
	code := m.Run()
	if on("exit") { code = 3 }
	os.Exit(code)
}

func TestChildren(t *testing.T) {
	if out, err := exec.Command("sh", "-c", "cat ../charts/* && go build -trimpath ../used").CombinedOutput(); err != nil { t.Fatal(string(out)) }
}

func TestItself(t *testing.T) {
	os.Getenv("SEED")
	os.Stat("../optional/file")
	exec.LookPath("tiny-program")
	if on("edit") { os.WriteFile(os.Getenv("STEADING_CLONE") + "/charts/a", []byte("edited"), 0o600) }
	if on("skip") { t.Skip("a part is missing") }
	if on("fail") { t.Fatal("it broke") }
}
`

var tiny = Suite{Dir: "suite", OwnTestsOnly: true}

// A machine has a cache, a folder on PATH, and one clone at a time.
type machine struct{ dir, clone string }

func newMachine(t *testing.T) *machine {
	t.Helper()
	m := &machine{dir: t.TempDir()}
	t.Setenv("GOFLAGS", "-buildvcs=false")
	t.Setenv("SWITCHES", m.dir)
	t.Setenv("PATH", os.Getenv("PATH")+":"+m.dir+"/bin/")
	write(t, m.dir, "cache/tools/kubernetes-conda-1/kube-apiserver", "")
	m.cloneAnew(t)
	return m
}

func (m *machine) cloneAnew(t *testing.T) {
	t.Helper()
	m.clone = t.TempDir()
	for name, content := range map[string]string{
		"go.mod": "module tiny\n\ngo 1.26\n", "README.md": "", "suite/suite_test.go": tinyTest, "early/manifest": "", "charts/a": "", "optional/other": "",
		"used/used.go": "package used\nimport _ \"tiny/deep\"\n", "used/used_test.go": "package used\n", "unused/unused.go": "package unused\n",
		"deep/deep.go": "package deep\nimport _ \"embed\"\n//go:embed text\nvar Text string\n", "deep/text": "",
	} {
		write(t, m.clone, name, content)
	}
	if _, err := output(t.Context(), m.clone, "git", "init"); err != nil {
		t.Fatal(err)
	}
}

func write(t *testing.T, dir, name, content string) {
	t.Helper()
	name = filepath.Join(dir, name)
	must(t, os.MkdirAll(filepath.Dir(name), 0o700))
	must(t, os.WriteFile(name, []byte(content), 0o700))
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (m *machine) options(out io.Writer, flags string) Options {
	return Options{Root: m.clone, Cache: filepath.Join(m.dir, "cache"), Go: "go", Flags: strings.Fields(flags), Out: out}
}

// run the suite and expect texts in the output, which has to end with the counts.
func (m *machine) run(t *testing.T, flags string, want ...string) {
	t.Helper()
	var out strings.Builder
	counts, err := Run(t.Context(), m.options(&out, flags), []Suite{tiny})
	must(t, err)
	for _, w := range want {
		if !strings.Contains(out.String(), w) || !strings.HasSuffix(out.String(), "\n"+counts.String()+"\n") {
			t.Fatalf("want %q, and the counts last, in:\n%s", w, &out)
		}
	}
}

// interrupter ends a run at the first line with a prefix.
type interrupter struct {
	strings.Builder
	at     string
	cancel context.CancelFunc
}

func (i *interrupter) Write(line []byte) (int, error) {
	if strings.HasPrefix(string(line), i.at) {
		i.cancel()
	}
	return i.Builder.Write(line)
}

// wantNext expects what a run says of the suite, and interrupts it before the tests begin.
func (m *machine) wantNext(t *testing.T, want string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	out := &interrupter{at: "run", cancel: cancel}
	if _, err := Run(ctx, m.options(out, ""), []Suite{tiny}); !strings.Contains(out.String(), want) {
		t.Errorf("want %q in:\n%s%v", want, out.String(), err)
	}
}

const (
	skipped  = "skip  suite: passed at"
	noRecord = "run   suite: no pass is recorded"
)

func TestASuiteRunsAgainWhenAnInputChanges(t *testing.T) {
	m := newMachine(t)
	m.run(t, "", noRecord, "\n2 passed, 0 failed, 0 skipped")
	for name, tc := range map[string]struct{ file, want string }{
		"ItsOwnTest":          {"suite/suite_test.go", "changed: file suite/suite_test.go"},
		"Requirements":        {"go.sum", "folder ."},
		"ReadByTestMain":      {"early/manifest", "changed: file early/manifest"},
		"ReadByAChild":        {"charts/a", "changed: file charts/a"},
		"NewInAListedFolder":  {"charts/b", "changed: folder charts"},
		"BuiltByAChild":       {"used/used.go", "changed: file used/used.go"},
		"ImportedByThat":      {"deep/deep.go", "changed: file deep/deep.go"},
		"EmbeddedByThat":      {"deep/text", "changed: file deep/text"},
		"NewInABuiltPackage":  {"deep/more.go", "changed: folder deep"},
		"LookedForInVain":     {"optional/file", "changed: file optional/file"},
		"AnotherProgram":      {"unused/unused.go", skipped},
		"TestOfABuiltPackage": {"used/used_test.go", skipped},
		"Unread":              {"README.md", skipped},
	} {
		t.Run(name, func(t *testing.T) {
			m.cloneAnew(t)
			write(t, m.clone, tc.file, "\n")
			m.wantNext(t, tc.want)
		})
	}
	m.cloneAnew(t)
	for variable, want := range map[string]string{"SEED": "changed: variable SEED", "STEADING_X": "changed: setting environment", "CI": skipped} {
		t.Run(variable, func(t *testing.T) {
			t.Setenv(variable, "other")
			m.wantNext(t, want)
		})
	}
	write(t, m.dir, "cache/tools/argocd-build-1/argocd", "")
	write(t, m.dir, "cache/tools/gitea-conda-1/gitea", "")
	m.run(t, "", skipped, "\n0 passed, 0 failed, 2 skipped")
	write(t, m.dir, "cache/tools/kubernetes-release-2/kube-apiserver", "")
	write(t, m.dir, "bin/tiny-program", "")
	must(t, os.Remove(filepath.Join(m.clone, "early/manifest")))
	m.wantNext(t, "changed: file early/manifest")
	m.cloneAnew(t)
	m.wantNext(t, "changed: program tiny-program, setting prebuilt tools")
}

func TestOnlyAWholePassIsRecorded(t *testing.T) {
	for name, tc := range map[string]struct{ flags, on, says, counts string }{
		"SomeTests":        {"-run Itself -v", "nothing", "--- PASS: TestItself", "1 passed, 0 failed, 0 skipped"},
		"Short":            {"-short", "nothing", "do not apply with -short", "2 passed, 0 failed, 0 skipped"},
		"SkippedTest":      {"", "skip", "a part is missing", "1 passed, 0 failed, 1 skipped"},
		"SkippedSuite":     {"", "absent", "a part is missing", "0 passed, 0 failed, 1 skipped"},
		"Failure":          {"", "fail", "it broke", "1 passed, 1 failed, 0 skipped"},
		"FailureAtItsExit": {"", "exit", "failed: suite", "2 passed, 1 failed, 0 skipped"},
	} {
		t.Run(name, func(t *testing.T) {
			m := newMachine(t)
			write(t, m.dir, tc.on, "")
			m.run(t, tc.flags, tc.says, "\n"+tc.counts)
			m.wantNext(t, noRecord)
		})
	}
}

func TestARunEndsWithWhatFailedTestsSaidLast(t *testing.T) {
	m := newMachine(t)
	write(t, m.clone, "suite/more_test.go", `package suite
import "testing"
func TestParent(t *testing.T) {
	t.Run("fine", func(t *testing.T) { t.Log("all is well") })
	t.Run("child", func(t *testing.T) {
		for i := range 100 { t.Log("step", i) }
		t.Fatal("the cause")
	})
}
`)
	for _, flags := range []string{"", "-v"} {
		var out strings.Builder
		_, err := Run(t.Context(), m.options(&out, flags), []Suite{tiny})
		must(t, err)
		_, end, _ := strings.Cut(out.String(), "\nFAIL  suite:")
		if !strings.Contains(end, "--- FAIL: TestParent/child") || !strings.Contains(end, "the cause") || strings.Contains(end, "step 0") || strings.Contains(end, "all is well") {
			t.Errorf("with the flags %q the run ends with:%s", flags, end)
		}
	}
}

func TestASuiteThatDoesNotCompileFails(t *testing.T) {
	m := newMachine(t)
	write(t, m.clone, "suite/broken.go", "package suite\nvar _ = nothing\n")
	m.run(t, "", "undefined: nothing", "\n0 passed, 1 failed")
}

func TestARunGoesOnAfterAFailedSuite(t *testing.T) {
	m := newMachine(t)
	write(t, m.clone, "unused/broken_test.go", "no Go")
	have, err := Run(t.Context(), m.options(io.Discard, "-p 1"), []Suite{{Dir: "unused"}, tiny})
	if want := (Counts{Passed: 2, Failed: 1}); err != nil || have != want {
		t.Errorf("have %s, %v; want %s", have, err, want)
	}
}

func TestAFailureTakesAPassBack(t *testing.T) {
	m := newMachine(t)
	m.run(t, "", noRecord)
	m.run(t, "-timeout=1m -mistyped", "1 failed")
	m.wantNext(t, skipped)
	write(t, m.dir, "fail", "")
	m.run(t, "-count=1", "-count=1 asks for it", "1 failed")
	m.wantNext(t, noRecord)
}

func TestAnEditDuringTheRunIsNotTakenAsTested(t *testing.T) {
	m := newMachine(t)
	write(t, m.dir, "edit", "")
	m.run(t, "", "\n2 passed")
	m.wantNext(t, "changed: file charts/a")
}

func TestAnInterruptedRunKeepsWhatHasPassed(t *testing.T) {
	m := newMachine(t)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := Run(ctx, m.options(&interrupter{at: "run   used", cancel: cancel}, "-p 1"), []Suite{tiny, {Dir: "used"}}); err == nil {
		t.Error("an interrupted run succeeded")
	}
	m.wantNext(t, skipped)

	files, err := filepath.Glob(filepath.Join(m.dir, "cache/suites/*/*"))
	must(t, err)
	must(t, os.Truncate(files[0], 200))
	m.wantNext(t, noRecord)
}

func TestFlags(t *testing.T) {
	for flags, want := range map[string]mode{
		"-trimpath -timeout 5m -p 3": {parallel: 3},
		"-count 1 -v":                {forced: true, verbose: true},
		"-count=0":                   {special: "-count=0"},
		"--run=X":                    {special: "--run=X"},
		"-test.short":                {special: "-test.short"},
		"-skip X -v":                 {special: "-skip", verbose: true},
		"-update":                    {special: "-update"},
	} {
		if have := modeOf(strings.Fields(flags)); have != want {
			t.Errorf("%s: have %+v, want %+v", flags, have, want)
		}
	}
}

func FuzzShortIsNeverAWholeRun(f *testing.F) {
	f.Add("-v -count 1 -p")
	f.Fuzz(func(t *testing.T, flags string) {
		if modeOf(append(strings.Fields(flags), "-v", "-short")).special == "" {
			t.Errorf("%q hides -short", flags)
		}
	})
}
