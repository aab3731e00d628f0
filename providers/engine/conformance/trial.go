package conformance

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/uuid"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/conformance/guest"
)

// hostile is text that a shell, systemd or a template would alter unless it is escaped correctly.
const hostile = "a b=$(c) ${HOME} %n 'd' \"é\" \\ ; `e`\n--f"

// A trial is one run of a conformance case against one engine.
type trial struct {
	*testing.T
	Subject
}

type workload struct {
	ref engine.Ref
	id  string
}

func (t *trial) must(err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (t *trial) fails(what string, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Errorf("%s: got error %v, want %v", what, err, want)
	}
}

func equal[T comparable](t *trial, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %.300q, want %.300q", what, fmt.Sprint(got), fmt.Sprint(want))
	}
}

func errOf[T any](_ T, err error) error { return err }

func (t *trial) has(f Feature) bool { return !slices.Contains(t.Lacks, f) }

// offers checks the error from the first use of a feature: it must be nil if the engine has the feature, and ErrNotImplemented otherwise.
// It reports whether the engine has the feature, so that the case can continue.
func (t *trial) offers(f Feature, err error) bool {
	t.Helper()
	if !t.has(f) {
		t.fails(string(f), err, engine.ErrNotImplemented)
		return false
	}
	t.must(err)
	return true
}

func (t *trial) await(ctx context.Context, what string, done func() bool) {
	t.Helper()
	for !done() {
		if time.Sleep(100 * time.Millisecond); ctx.Err() != nil {
			t.Fatalf("timed out waiting until %s", what)
		}
	}
}

func argv(args ...string) []string { return append([]string{guest.Path}, args...) }

// limits returns a multiple of the smallest size.
func (t *trial) limits(times int64) engine.Limits {
	l := engine.Limits{MilliCPU: times * 1000, Memory: times * 128 << 20, Tasks: times * 256}
	if !t.has(Process) {
		l.Tasks = engine.DefaultTasks
	}
	return l
}

// spec returns a Spec that runs a guest command once.
func (t *trial) spec(args ...string) engine.Spec {
	if !t.has(Process) {
		return engine.Spec{Revision: "r1", Image: t.Image}
	}
	return engine.Spec{Revision: "r1", Image: t.Image, Command: argv(), Args: args, Once: true}
}

func (t *trial) try(ctx context.Context, spec engine.Spec) (workload, error) {
	return t.tryWith(ctx, spec, t.limits(1))
}

func (t *trial) tryWith(ctx context.Context, spec engine.Spec, limits engine.Limits) (w workload, err error) {
	uid := string(uuid.NewUUID())
	w.ref = engine.Ref{Namespace: "conformance", Name: "w-" + uid[:8], UID: uid}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
		defer cancel()
		t.fails("removal", t.Engine.Remove(ctx, w.ref, engine.RemoveOptions{Force: true}), nil)
		t.fails("a removed workload", errOf(t.Engine.Inspect(ctx, w.ref)), engine.ErrNotFound)
	})
	w.id, err = t.Engine.Create(ctx, w.ref, spec, limits)
	return w, err
}

func (t *trial) create(ctx context.Context, spec engine.Spec) workload {
	t.Helper()
	w, err := t.try(ctx, spec)
	t.must(err)
	return w
}

func (t *trial) start(ctx context.Context, spec engine.Spec) workload {
	t.Helper()
	w := t.create(ctx, spec)
	t.must(t.Engine.Start(ctx, w.id))
	return w
}

func (t *trial) inspect(ctx context.Context, w workload) engine.Workload {
	t.Helper()
	seen, err := t.Engine.Inspect(ctx, w.ref)
	t.must(err)
	return seen
}

func (t *trial) wait(ctx context.Context, w workload) int {
	t.Helper()
	code, err := t.Engine.Wait(ctx, w.id)
	t.must(err)
	return code
}

func (t *trial) log(ctx context.Context, w workload, o engine.LogOptions) string {
	t.Helper()
	var out strings.Builder
	t.must(t.Engine.Logs(ctx, w.id, o, &out, io.Discard))
	return out.String()
}

// output runs a command that must succeed, and returns its stdout without the final line break.
func (t *trial) output(ctx context.Context, w workload, c engine.Command) string {
	t.Helper()
	var out, problems strings.Builder
	if code, err := t.Engine.Exec(ctx, w.id, c, engine.Streams{Stdout: &out, Stderr: &problems}); code != 0 || err != nil {
		t.Fatalf("%q: exit code %d, %v: %s%s", c.Args, code, err, &out, &problems)
	}
	return strings.TrimSuffix(out.String(), "\n")
}

func (t *trial) run(ctx context.Context, w workload, args ...string) string {
	t.Helper()
	return t.output(ctx, w, engine.Command{Args: argv(args...)})
}

func (t *trial) write(ctx context.Context, w workload, name, text string) {
	t.Helper()
	t.must(t.Engine.CopyTo(ctx, w.id, engine.File{Path: name, Size: int64(len(text)), Mode: 0o644}, strings.NewReader(text)))
}

func (t *trial) open(ctx context.Context, w workload, name string) (engine.File, string, error) {
	f, content, err := t.Engine.CopyFrom(ctx, w.id, name)
	if err != nil {
		return f, "", err
	}
	text, err := io.ReadAll(content)
	return f, string(text), errors.Join(err, content.Close())
}

func (t *trial) read(ctx context.Context, w workload, name string) string {
	t.Helper()
	_, text, err := t.open(ctx, w, name)
	t.must(err)
	return text
}

func (t *trial) unreadable(ctx context.Context, w workload, name string, want error) {
	t.Helper()
	_, _, err := t.open(ctx, w, name)
	t.fails("reading "+name, err, want)
}
