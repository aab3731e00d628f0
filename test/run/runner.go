package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"
)

// A runner runs suites, and prints a line when a suite starts and when a package ends.
type runner struct {
	goCommand string
	flags     flags

	mu       sync.Mutex // guards the fields below
	out      io.Writer
	events   io.Writer // receives the events of go test, if it is not nil
	outcomes []outcome
}

// An outcome holds the results of a suite.
type outcome struct {
	suite
	results []*result
	// wall is the elapsed time. processor is the CPU time of the child processes that were waited for, which excludes containers.
	wall, processor time.Duration
}

// run runs the suites and prints the summary. Failing tests are reported in the counts, and are not an error.
func (r *runner) run(ctx context.Context, suites []suite) (counts, error) {
	began := time.Now()
	r.compile(ctx, suites)
	sideBySide(suites, r.flags.cores, func(s suite, finished func()) {
		if ctx.Err() != nil {
			return
		}
		o := r.runSuite(ctx, s, finished)
		r.mu.Lock()
		defer r.mu.Unlock()
		r.outcomes = append(r.outcomes, o)
	})
	if ctx.Err() != nil {
		return counts{}, errors.New("interrupted")
	}
	var causes string
	if !r.flags.json {
		causes = recaps(r.outcomes)
	}
	r.printf("\n%s", summary(r.outcomes, time.Since(began), causes))
	return total(r.outcomes...), nil
}

// compile builds the suites' shared packages once. Two concurrent go commands would both compile them.
func (r *runner) compile(ctx context.Context, suites []suite) {
	if len(suites) < 2 || r.flags.ownBuild {
		return
	}
	r.printf("compiling the tests\n")
	byTags := map[string][]string{}
	for _, s := range suites {
		if s.target == "" {
			byTags[s.tags] = append(byTags[s.tags], s.packages()...)
		}
	}
	environment := os.Environ()
	// The compiler's output takes over a gigabyte, which would occupy memory where /tmp is a tmpfs.
	if dir, err := os.MkdirTemp(cmp.Or(os.Getenv("GOTMPDIR"), "/var/tmp"), "steading-compile-"); err == nil {
		defer os.RemoveAll(dir) //nolint:errcheck // The directory is temporary.
		environment = append(environment, "GOTMPDIR="+dir)
	}
	for tags, packages := range byTags {
		args := slices.Concat([]string{"list", "-e", "-trimpath", "-export", "-test", "-tags=" + tags, toolexec}, packages)
		cmd := command(ctx, r.goCommand, args...)
		cmd.Env = environment
		_ = cmd.Run() // Compile errors are reported by the package's suite.
	}
}

func (r *runner) runSuite(ctx context.Context, s suite, finished func()) outcome {
	r.printf("run   %s\n", s.name)
	cmd := command(ctx, r.goCommand, r.flags.arguments(s)...)
	if s.target != "" {
		cmd = command(ctx, "make", s.target)
	}
	from, to := io.Pipe()
	cmd.Stdout, cmd.Stderr = to, to
	began := time.Now()
	var err error
	go func() {
		err = cmd.Run()
		_ = to.Close()
	}()
	o, rest := outcome{suite: s}, &result{name: s.name}
	o.results = r.readEvents(from, rest, finished)
	o.wall = time.Since(began)
	if state := cmd.ProcessState; state != nil {
		o.processor = state.UserTime() + state.SystemTime()
	}
	switch {
	case err != nil && total(o).failed == 0:
		rest.add(event{Output: fmt.Sprintf("%s: %v\n", cmd.Args[0], err)})
		rest.failed = 1
	case s.target != "":
		rest.passed, rest.said = 1, nil
	default:
		r.printf("%s", r.unseen(rest.output()))
		return o
	}
	rest.took = o.wall
	r.report(rest)
	o.results = append(o.results, rest)
	return o
}

// readEvents reads the events of go test, and returns the results of the packages that finish. Events that belong to no package are added
// to rest.
func (r *runner) readEvents(from io.Reader, rest *result, finished func()) []*result {
	var ended []*result
	running := map[string]*result{"": rest}
	compilerSaid := map[string][]event{}
	for lines := bufio.NewReader(from); ; {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) != nil {
			e = event{Output: string(line)}
		}
		r.record(line)
		if r.flags.json {
			r.printf("%s", line)
		} else if r.flags.verbose {
			r.printf("%s", e.Output)
		}
		if e.ImportPath != "" {
			compilerSaid[e.ImportPath] = append(compilerSaid[e.ImportPath], e)
			continue
		}
		if running[e.Package] == nil {
			running[e.Package] = &result{name: strings.TrimPrefix(e.Package, modulePath)}
		}
		res := running[e.Package]
		res.said = append(res.said, compilerSaid[e.FailedBuild]...)
		res.add(e)
		if e.endsPackage() {
			r.report(res)
			ended = append(ended, res)
			finished()
		}
		if err != nil {
			return ended
		}
	}
}

func (r *runner) record(line []byte) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.events != nil {
		_, _ = r.events.Write(line) // A test that is missing from the record only runs again.
	}
}

func (r *runner) report(res *result) {
	took := "in " + rounded(res.took)
	if res.cached {
		took = "(cached)"
	}
	r.printf("%s%-5s %s: %s %s\n", r.unseen(res.explanation()), res.verdict(), res.name, res.counts, took)
}

// unseen returns output, or "" if the output was already printed as it arrived.
func (r *runner) unseen(output string) string {
	if r.flags.verbose || r.flags.json {
		return ""
	}
	return output
}

func (r *runner) printf(format string, args ...any) {
	r.mu.Lock()
	defer r.mu.Unlock()
	_, _ = fmt.Fprintf(r.out, format, args...)
}

// command returns a command that is terminated with its whole process group, because the go command does not forward signals to a test.
func command(ctx context.Context, name string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, name, args...) //nolint:gosec // The user's own flags.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
	cmd.WaitDelay = time.Minute
	return cmd
}
