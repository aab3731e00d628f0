package suites

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os/exec"
	"slices"
	"strings"
	"syscall"
	"time"
)

// Counts of tests, subtests included. A suite that fails or is skipped before its first test counts as one.
type Counts struct{ Passed, Failed, Skipped int }

func (c Counts) String() string {
	return fmt.Sprintf("%d passed, %d failed, %d skipped", c.Passed, c.Failed, c.Skipped)
}

// An event is a line of go test -json.
type event struct {
	Action string `json:"Action"`
	Test   string `json:"Test"`
	Output string `json:"Output"`
}

// A result of go test for one package.
type result struct {
	Counts
	// started is whether a test began.
	started bool
	// shown is whether the output was printed as it came.
	shown bool
	// said is the output of the package, and of the tests that have not passed.
	said []event
	// failedTests are in the order of their ends, so subtests come before their parents.
	failedTests []string
}

// goTest runs a suite in the module at root.
func (r *run) goTest(ctx context.Context, root string, s Suite, more ...string) result {
	// Without vet, which the linters run.
	args := []string{"test", "-json", "-vet=off", "-trimpath", "-count=1", "-timeout=" + s.Timeout.String()}
	if s.Tags != "" {
		args = append(args, "-tags="+s.Tags)
	}
	cmd := exec.CommandContext(ctx, r.Go, slices.Concat(args, []string{"./" + s.Dir}, s.Flags, r.Flags, more)...) //nolint:gosec // The user's own flags.
	cmd.Dir = root
	cmd.Env = append(cmd.Environ(), CloneVariable+"="+r.Root)
	// The go command does not pass signals on to the test, so the whole group gets them.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGTERM) }
	cmd.WaitDelay = time.Minute
	from, to := io.Pipe()
	cmd.Stdout, cmd.Stderr = to, to
	var err error
	go func() {
		err = cmd.Run()
		_ = to.Close()
	}()
	res := r.readEvents(from)
	if err != nil && res.Failed == 0 {
		res.Failed = 1
		e := event{Output: fmt.Sprintf("go test: %v\n", err)}
		if res.add(e); res.shown {
			r.printf("%s", e.Output)
		}
	}
	if res.Counts == (Counts{}) {
		res.Skipped = 1
	}
	return res
}

func (r *run) readEvents(from io.Reader) (res result) {
	for lines := bufio.NewReader(from); ; {
		line, err := lines.ReadBytes('\n')
		var e event
		if json.Unmarshal(line, &e) != nil || r.mode.json {
			e.Output = string(line)
		}
		if r.mode.verbose || r.mode.json {
			r.printf("%s", e.Output)
			res.shown = true
		}
		res.add(e)
		if err != nil {
			return res
		}
	}
}

func (res *result) add(e event) {
	if e.Output != "" && !strings.HasPrefix(e.Output, "=== ") {
		res.said = append(res.said, e)
	}
	if e.Test == "" {
		return
	}
	res.started = true
	switch e.Action {
	case "pass":
		res.Passed++
		res.said = slices.DeleteFunc(res.said, func(s event) bool { return s.Test == e.Test })
	case "fail":
		res.Failed++
		res.failedTests = append(res.failedTests, e.Test)
	case "skip":
		res.Skipped++
	}
}

// explanation is the output that says why tests failed or were skipped, and their coverage if it was asked for.
func (res *result) explanation() string {
	if res.shown {
		return ""
	}
	var b strings.Builder
	for _, e := range res.said {
		closing := e.Output == "PASS\n" || strings.HasPrefix(e.Output, "ok  \t")
		if res.Failed > 0 || e.Test != "" || !res.started && !closing || strings.HasPrefix(e.Output, "coverage:") {
			b.WriteString(e.Output)
		}
	}
	return b.String()
}

// output runs a command in a folder and returns what it prints.
func output(ctx context.Context, dir, command string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, command, args...) //nolint:gosec // Our own arguments.
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stderr = dir, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w: %s", command, args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return string(out), nil
}
