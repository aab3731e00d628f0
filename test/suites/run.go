package suites

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// CloneVariable tells a test where the clone is, for its history. The copy that the test runs in has none.
const CloneVariable = "STEADING_CLONE"

// recordFormat is the version of records. Raise it when the meaning of an input changes, so that older records are not believed.
const recordFormat = "1"

// A Suite is the tests of one package.
type Suite struct {
	// Dir of the package, from the module's root.
	Dir string
	// Tags to build with, separated by commas.
	Tags string
	// Flags for go test that belong to the suite. Unlike those of [Options] they leave it a record of its own.
	Flags []string
	// Timeout of all its tests together. Zero is none.
	Timeout time.Duration
	// OwnTestsOnly leaves the test files of other packages out of the suite's copy of the tree.
	OwnTestsOnly bool
	// Platform is true if it starts a whole platform or a machine, which keeps a core busy.
	Platform bool
	// SystemPrograms count as inputs. Those that a test function finds by PATH need not be named.
	SystemPrograms []string
}

// String is the folder with the flags, since one package may be several suites.
func (s Suite) String() string { return strings.Join(append([]string{s.Dir}, s.Flags...), " ") }

// Options of a run.
type Options struct {
	// Root of the module, as an absolute path.
	Root string
	// Cache is Steading's folder in the user's cache. Records go to its folder "suites", and tools are in "tools".
	Cache string
	// Go is the go command.
	Go string
	// Flags for go test.
	Flags []string
	// Out gets a line when a suite is skipped, starts and ends, and the counts at the end.
	Out io.Writer
}

type run struct {
	Options
	mode     mode
	tree     tree
	settings map[string]string
	programs sync.Map

	mu     sync.Mutex // guards Out and what follows
	total  Counts
	failed []string
	recaps []string
}

// A job is a suite that has to run.
type job struct {
	Suite
	now     state
	records records
	why     string
}

// Run the suites that have not passed with their present inputs, in the order given. Tests that fail are no error: see the counts.
func Run(ctx context.Context, o Options, suites []Suite) (Counts, error) {
	goFlags, err := output(ctx, o.Root, o.Go, "env", "GOFLAGS")
	if err != nil {
		return Counts{}, err
	}
	r := &run{Options: o, mode: modeOf(slices.Concat(strings.Fields(goFlags), o.Flags))}
	if r.settings, err = readSettings(ctx, o); err != nil {
		return Counts{}, err
	}
	if r.tree, err = readTree(ctx, o.Root); err != nil {
		r.printf("cannot read the working tree: %v\n", err)
		r.mode.special = "a tree that git cannot list"
	}
	jobs := r.plan(suites)
	passedBefore := r.total.Skipped
	r.compile(ctx, jobs)
	sideBySide(jobs, limitsFor(runtime.GOMAXPROCS(0), r.mode.parallel), func(j job) { r.runOne(ctx, j) })
	if ctx.Err() != nil {
		return r.total, errors.New("interrupted; the suites that have passed stay recorded")
	}
	r.printf("\n%s", strings.Join(r.recaps, ""))
	if passedBefore > 0 {
		r.printf("%d of the skipped tests passed before with the same inputs; TESTFLAGS=-count=1 runs them again\n", passedBefore)
	}
	if len(r.failed) > 0 {
		r.printf("failed: %s\n", strings.Join(r.failed, ", "))
	}
	r.printf("%s\n", r.total)
	return r.total, nil
}

// plan reports the suites that are skipped and returns the others.
func (r *run) plan(suites []Suite) (jobs []job) {
	for _, s := range suites {
		files := r.tree.visibleTo(s)
		name := strings.ReplaceAll(s.Dir, "/", "-") + "-" + hash(recordFormat, s.String(), s.Tags, strconv.FormatBool(s.OwnTestsOnly), hash(s.SystemPrograms...))[:8]
		j := job{
			Suite: s, records: records(filepath.Join(r.Cache, "suites", name)),
			now: state{files: files, folders: files.folders(), settings: r.settings, programs: &r.programs},
		}
		switch pass, changes := j.records.closest(j.now); {
		case r.mode.special != "":
			j.why = "records do not apply with " + r.mode.special
		case r.mode.forced:
			j.why = "-count=1 asks for it"
		case pass == nil:
			j.why = "no pass is recorded"
		case len(changes) > 3:
			j.why = fmt.Sprintf("changed: %s and %d more", strings.Join(changes[:3], ", "), len(changes)-3)
		case len(changes) > 0:
			j.why = "changed: " + strings.Join(changes, ", ")
		default:
			r.printf("skip  %s: passed at %s with the same %d inputs\n", s, pass.Time.Format("2006-01-02 15:04"), len(pass.Inputs))
			r.total.Skipped += pass.Tests
			continue
		}
		jobs = append(jobs, j)
	}
	return jobs
}

// compile what the suites share once, instead of in each of those that start together.
func (r *run) compile(ctx context.Context, jobs []job) {
	if len(jobs) < 2 || r.mode.special != "" {
		return
	}
	r.printf("compiling %d suites\n", len(jobs))
	args := []string{"list", "-e", "-trimpath", "-export", "-test"}
	for _, j := range jobs {
		args = append(args, "./"+j.Dir)
	}
	_, _ = output(ctx, r.Root, r.Go, args...) // A suite that does not compile says so itself.
}

func (r *run) runOne(ctx context.Context, j job) {
	if ctx.Err() != nil {
		return
	}
	r.printf("run   %s: %s\n", j.Suite, j.why)
	began := time.Now()
	var res result
	var err error
	if r.mode.special != "" {
		res = r.goTest(ctx, r.Root, j.Suite)
	} else {
		res, err = r.runAndRecord(ctx, j)
	}
	if ctx.Err() != nil {
		return
	}
	verdict, note := "ok", ""
	if res.Failed > 0 {
		verdict = "FAIL"
		if res.started || r.mode.special == "" { // A mistyped flag says nothing about an earlier pass.
			err = errors.Join(err, j.records.forget(j.now))
		}
	}
	if err != nil {
		note = "; not recorded: " + err.Error()
	}
	r.printf("%s%-5s %s: %s in %s%s\n", res.explanation(), verdict, j.Suite, res.Counts, time.Since(began).Round(100*time.Millisecond), note)

	r.mu.Lock()
	defer r.mu.Unlock()
	r.total = Counts{r.total.Passed + res.Passed, r.total.Failed + res.Failed, r.total.Skipped + res.Skipped}
	if res.Failed > 0 {
		r.failed = append(r.failed, j.String())
		if !r.mode.json {
			r.recaps = append(r.recaps, res.recap(j.Suite))
		}
	}
}

// runAndRecord runs a suite in a copy of the tree and records it if all its tests pass. The error says why it was not recorded.
func (r *run) runAndRecord(ctx context.Context, j job) (result, error) {
	notRun := result{Counts: Counts{Failed: 1}}
	dir, err := os.MkdirTemp("", "steading-suite-")
	if err != nil {
		return notRun, err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary folder.
	root, logFile := filepath.Join(dir, "tree"), filepath.Join(dir, "testlog")
	if err := j.now.files.writeTo(root); err != nil {
		return notRun, err
	}
	w, err := startWatch(root, maps.Keys(j.now.folders))
	if err != nil {
		return r.goTest(ctx, root, j.Suite), err
	}
	res := r.goTest(ctx, root, j.Suite, "-args", "-test.testlogfile="+logFile)
	opened, err := w.end()
	switch {
	case err != nil || res.Failed > 0:
		return res, err
	case res.Skipped > 0:
		return res, errors.New("tests were skipped")
	case !opened["go.mod"]:
		return res, errors.New("the file system does not report opened files: set TMPDIR to a local folder")
	}
	log, err := os.ReadFile(logFile) //nolint:gosec // In our temporary folder.
	if err != nil {
		return res, err
	}
	inputs := j.now.inputsOfLog(string(log), root, filepath.Join(root, j.Dir))
	for name := range opened {
		inputs = append(inputs, j.now.inputsOfPath(name)...)
	}
	for _, name := range j.SystemPrograms {
		inputs = append(inputs, inputOf(kindProgram, name))
	}
	pass := j.now.recordOf(inputs)
	pass.Time, pass.Tests = time.Now(), res.Passed
	return res, j.records.add(pass)
}

func (r *run) printf(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, _ = fmt.Fprintf(r.Out, format, args...)
}
