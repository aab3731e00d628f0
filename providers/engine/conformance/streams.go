package conformance

import (
	"context"
	"crypto/rand"
	"errors"
	"io"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/conformance/guest"
)

// noise returns 1 MiB of binary data.
func noise() string {
	b := make([]byte, 1<<20)
	_, _ = rand.Read(b)
	return string(b)
}

// bothStreams checks the stdout and stderr of the guest's exit command.
func (t *trial) bothStreams(stdout, stderr string) {
	t.Helper()
	if t.has(Stderr) {
		equal(t, "stdout|stderr", stdout+"|"+stderr, "out\n|err\n")
	} else {
		equal(t, "merged output", stdout, "out\nerr\n")
	}
}

func logs(ctx context.Context, t *trial) {
	w, all := t.start(ctx, t.spec("count", "2000")), string(guest.Count(2000))
	equal(t, "followed log", t.log(ctx, w, engine.LogOptions{Follow: true}), all)
	equal(t, "tail", t.log(ctx, w, engine.LogOptions{Tail: 2}), "1999\n2000\n")
	began := t.inspect(ctx, w).StartedAt
	before, after := began.Add(-time.Hour), began.Add(time.Hour)
	equal(t, "log around its run", t.log(ctx, w, engine.LogOptions{Since: before, Until: after}), all)
	equal(t, "log before its run", t.log(ctx, w, engine.LogOptions{Until: before}), "")
	equal(t, "log after its run", t.log(ctx, w, engine.LogOptions{Since: after}), "")
	equal(t, "arguments", t.log(ctx, t.start(ctx, t.spec("echo", hostile, "", "x")), engine.LogOptions{Follow: true}), hostile+"||x\n")
}

func attach(ctx context.Context, t *trial) {
	spec := t.spec("cat")
	spec.Stdin = true
	w, err := t.try(ctx, spec)
	if !t.offers(Input, err) {
		return
	}
	t.must(t.Engine.Start(ctx, w.id))
	in, out := noise(), &strings.Builder{}
	t.must(t.Engine.Attach(ctx, w.id, engine.Streams{Stdin: strings.NewReader(in), Stdout: out}))
	equal(t, "output", out.String(), in)
	equal(t, "exit code", t.wait(ctx, w), 0)
}

func commands(ctx context.Context, t *trial) {
	e, w := t.Engine, t.start(ctx, t.spec("sleep"))
	equal(t, "arguments", t.run(ctx, w, "echo", hostile, "", "x"), hostile+"||x")
	in, out := noise(), &strings.Builder{}
	t.must(errOf(e.Exec(ctx, w.id, engine.Command{Args: argv("cat")}, engine.Streams{Stdin: strings.NewReader(in), Stdout: out})))
	equal(t, "input copied to output", out.String(), in)
	if code, err := e.Exec(ctx, w.id, engine.Command{Args: []string{"/absent"}}, engine.Streams{}); code == 0 && err == nil {
		t.Error("a command that does not exist succeeded")
	}

	var id string
	var refusal error
	var stdout, stderr strings.Builder
	c := engine.Command{Args: argv("exit", "5"), Record: func(got string) error { id = got; return refusal }}
	code, err := e.Exec(ctx, w.id, c, engine.Streams{Stdout: &stdout, Stderr: &stderr})
	t.must(err)
	equal(t, "exit code", code, 5)
	t.bothStreams(stdout.String(), stderr.String())
	code, err = e.WaitExec(ctx, w.id, id)
	t.must(err)
	equal(t, "exit code by the recorded id", code, 5)

	refusal = errors.New("not recorded")
	t.fails("a command that was not recorded", errOf(e.Exec(ctx, w.id, c, engine.Streams{})), refusal)
	t.fails("its exit code", errOf(e.WaitExec(ctx, w.id, id)), engine.ErrNotFound)
}

func variables(ctx context.Context, t *trial) {
	spec := t.spec("sleep")
	spec.Env = map[string]string{"TEXT": hostile}
	w, err := t.try(ctx, spec)
	if !t.offers(Env, err) {
		return
	}
	t.must(t.Engine.Start(ctx, w.id))
	equal(t, "the workload's variable in a command", t.run(ctx, w, "env", "TEXT"), hostile)
	equal(t, "the command's own variable", t.output(ctx, w, engine.Command{Args: argv("env", "TEXT"), Env: map[string]string{"TEXT": "own"}}), "own")
	spec.Args = []string{"env", "TEXT"}
	equal(t, "in the main process", t.log(ctx, t.start(ctx, spec), engine.LogOptions{Follow: true}), hostile+"\n")
}

func cancelled(ctx context.Context, t *trial) {
	e, w := t.Engine, t.start(ctx, t.spec("sleep"))
	for name, call := range map[string]func(context.Context) error{
		"Wait": func(ctx context.Context) error { return errOf(e.Wait(ctx, w.id)) },
		"Logs": func(ctx context.Context) error {
			return e.Logs(ctx, w.id, engine.LogOptions{Follow: true}, io.Discard, io.Discard)
		},
		"Attach": func(ctx context.Context) error { return e.Attach(ctx, w.id, engine.Streams{}) },
		"Exec": func(ctx context.Context) error {
			return errOf(e.Exec(ctx, w.id, engine.Command{Args: argv("sleep")}, engine.Streams{}))
		},
	} {
		brief, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
		t.fails(name, call(brief), context.DeadlineExceeded)
		cancel()
	}
	over, cancel := context.WithCancel(ctx)
	cancel()
	t.fails("Ping", e.Ping(over), context.Canceled)
	t.fails("Pull", e.Pull(over, t.Image, t.Logins), context.Canceled)
	t.fails("Stop", e.Stop(over, w.id, 0), context.Canceled)
	t.fails("Remove", e.Remove(over, w.ref, engine.RemoveOptions{Force: true}), context.Canceled)
	equal(t, "final state", t.inspect(ctx, w).State, engine.Running)
}
