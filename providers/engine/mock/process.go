package mock

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/engine"
)

const (
	killed = 128 + 9
	// tick is the delay before a restart, and the poll interval of a followed log.
	tick = 20 * time.Millisecond
)

type process struct {
	kill  context.CancelFunc
	input *io.PipeWriter
	done  chan struct{}
	code  int
}

func (p *process) wait(ctx context.Context) (int, error) {
	select {
	case <-p.done:
		return p.code, nil
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}

// runProgram runs a workload's Program, and restarts it unless the workload runs once. The caller must hold the lock.
func (e *Engine) runProgram(ctx context.Context, w *workload) {
	p := &process{done: make(chan struct{})}
	ctx, p.kill = context.WithCancel(ctx)
	if w.main = p; e.program == nil {
		if w.spec.Once {
			e.end(w, 0)
		}
		return
	}
	s := engine.Streams{Stdin: strings.NewReader(""), Stdout: logWriter{e, w, false}, Stderr: logWriter{e, w, true}}
	if w.spec.Stdin {
		s.Stdin, p.input = io.Pipe()
		context.AfterFunc(ctx, func() { _ = p.input.Close() })
	}
	go func() {
		for ; ctx.Err() == nil; time.Sleep(tick) {
			code := e.program(ctx, slices.Concat(w.spec.Command, w.spec.Args), w.spec.Env, s)
			e.mu.Lock()
			if ctx.Err() == nil && (w.spec.Once || w.spec.UntilSuccess && code == 0) {
				e.end(w, code)
			} else if ctx.Err() == nil {
				w.Restarts++
			}
			e.mu.Unlock()
		}
	}()
}

// end stops a workload. The caller holds the lock.
func (e *Engine) end(w *workload, code int) {
	if w.State == engine.Stopped {
		return
	}
	w.main.kill()
	w.main.code, w.ExitCode = code, code
	close(w.main.done)
	e.enter(w, engine.Stopped)
}

// Exec simulates a command.
func (e *Engine) Exec(ctx context.Context, id string, c engine.Command, s engine.Streams) (int, error) {
	var execID string
	env, p := map[string]string{}, &process{done: make(chan struct{})}
	defer close(p.done)
	err := e.with(ctx, id, func(w *workload) error {
		if w.State != engine.Running {
			return fmt.Errorf("workload %s is not running: %w", id, engine.ErrConflict)
		}
		execID = e.newID()
		maps.Copy(env, w.spec.Env)
		maps.Copy(env, c.Env)
		return nil
	})
	if err == nil && c.Record != nil {
		if err = c.Record(execID); err == nil {
			err = e.with(ctx, id, func(w *workload) error { w.execs[execID] = p; return nil })
		}
	}
	if err != nil || e.program == nil {
		return 0, err
	}
	s.Stdin, s.Stdout, s.Stderr = cmp.Or[io.Reader](s.Stdin, strings.NewReader("")), cmp.Or(s.Stdout, io.Discard), cmp.Or(s.Stderr, io.Discard)
	p.code = e.program(ctx, c.Args, env, s)
	return p.code, ctx.Err()
}

// WaitExec waits for a recorded command.
func (e *Engine) WaitExec(ctx context.Context, id, execID string) (int, error) {
	var p *process
	if err := e.with(ctx, id, func(w *workload) error { p = w.execs[execID]; return nil }); p == nil {
		return 0, cmp.Or(err, engine.ErrNotFound)
	}
	return p.wait(ctx)
}
