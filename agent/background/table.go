package background

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"
	"time"
)

const (
	// MaxRunning is the maximum number of running commands in a table, and also of finished commands that are retained.
	MaxRunning = 32
	// grace is how long a command has to exit after each signal.
	grace = 5 * time.Second
)

// A Process is a shell that runs a [Script].
type Process interface {
	// Wait returns the exit code, once all output is written. For a killed process, the code is 128 plus the signal number.
	Wait() (int, error)
	// Signal sends a signal, such as "TERM", to the process group.
	Signal(ctx context.Context, name string) error
}

// A Table holds commands, oldest first. It is safe for concurrent use.
type Table struct {
	// Start starts a script, and sends its standard output and standard error to the writer.
	Start func(Script, io.Writer) (Process, error)

	mu  sync.Mutex
	all []*command
}

// A command keeps running whether or not a request waits for it.
type command struct {
	Entry
	process Process
	output  Output
	// ended is closed once code or err is set.
	ended chan struct{}
	code  int
	err   error
}

// Do performs a request. A nonzero exit code is a normal result.
func (t *Table) Do(ctx context.Context, q Request) (Result, error) {
	switch q.Operation {
	case Run:
		c, err := t.start(q.ID, q.Script)
		if err != nil {
			return Result{}, err
		}
		return c.read(ctx, q.Wait)
	case Read, Stop:
		c, err := t.find(q.ID)
		if err == nil && q.Operation == Stop {
			err = c.kill(ctx)
		}
		if err != nil {
			return Result{}, err
		}
		return c.read(ctx, q.Wait)
	case List:
		var r Result
		for _, c := range t.running() {
			r.Running = append(r.Running, c.Entry)
		}
		return r, nil
	case HangUp:
		var failures []error
		for _, c := range t.running() {
			failures = append(failures, c.process.Signal(ctx, "HUP"))
		}
		return Result{}, errors.Join(failures...)
	}
	return Result{}, fmt.Errorf("the environment's agent does not support the operation %.20q: stop and start the environment to update the agent", q.Operation)
}

func (t *Table) start(id string, s Script) (*command, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	ended := slices.DeleteFunc(slices.Clone(t.all), (*command).running)
	if len(t.all)-len(ended) >= MaxRunning {
		return nil, fmt.Errorf("%d commands are running, which is the limit: get their handles from list_environments, and call stop_command", MaxRunning)
	}
	c := &command{Entry: Entry{ID: id, Text: fmt.Sprintf("%.200s", s.Text)}, ended: make(chan struct{})}
	process, err := t.Start(s, &c.output)
	if err != nil {
		return nil, err
	}
	c.process = process
	go func() {
		defer close(c.ended)
		c.code, c.err = process.Wait()
	}()
	forgotten := ended[:max(0, len(ended)-MaxRunning)]
	t.all = append(slices.DeleteFunc(t.all, func(c *command) bool { return slices.Contains(forgotten, c) }), c)
	return c, nil
}

func (t *Table) find(id string) (*command, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if i := slices.IndexFunc(t.all, func(c *command) bool { return c.ID == id }); i >= 0 {
		return t.all[i], nil
	}
	return nil, errors.New("no command has this handle: the command exited long ago, belonged to an earlier session, or its container has restarted")
}

func (t *Table) running() []*command {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.all), func(c *command) bool { return !c.running() })
}

func (c *command) running() bool {
	select {
	case <-c.ended:
		return false
	default:
		return true
	}
}

// wait reports whether the command has exited within the limit.
func (c *command) wait(ctx context.Context, limit time.Duration) bool {
	select {
	case <-c.ended:
	case <-ctx.Done():
	case <-time.After(limit):
	}
	return !c.running()
}

// read waits for the command, and returns its unread output. It returns an error only if ctx is done or the exit code is unknown.
func (c *command) read(ctx context.Context, limit time.Duration) (Result, error) {
	switch exited := c.wait(ctx, limit); {
	case ctx.Err() != nil: // Keep the output for the next request.
		return Result{}, ctx.Err()
	case !exited:
		return Result{Output: c.output.Take(true)}, nil
	case c.err != nil:
		return Result{}, fmt.Errorf("%w. The command's last output was:\n%s", c.err, c.output.Take(false))
	}
	return Result{Output: c.output.Take(false), ExitCode: &c.code}, nil
}

// kill sends SIGTERM to the command's process group, and then SIGKILL if the command has not exited.
func (c *command) kill(ctx context.Context) error {
	for _, signal := range []string{"TERM", "KILL"} {
		if !c.running() {
			return nil
		}
		if err := c.process.Signal(ctx, signal); err != nil {
			return fmt.Errorf("cannot terminate the command: %w", err)
		}
		if c.wait(ctx, grace) {
			return nil
		}
		if ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return errors.New("a process that has left the command's process group still has the output open: find the process with ps, and kill it")
}
