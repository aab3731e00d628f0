package mcp

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/steading-dev/steading/agent/session"
)

const (
	// maxRunning is the maximum number of running commands, and also of finished commands that are retained.
	maxRunning  = 32
	defaultWait = 30 * time.Second
	longestWait = 10 * time.Minute
	// grace is how long a command has to exit after each signal.
	grace = 5 * time.Second
)

// launcher is the shell script that runs the command line $2 in the directory $1. It writes only the ID of its process group to standard
// error. It then redirects the command's standard error to standard output, so that both arrive as one stream in their original order.
const launcher = `echo $$ >&2; exec 2>&1; cd "$1" || exit; if command -v bash >/dev/null; then exec bash -c "$2"; fi; exec sh -c "$2"`

// A command is a shell command in an environment. It keeps running whether or not a tool call waits for it.
type command struct {
	runningCommand
	connection *connection
	output     output
	group      processGroup
	// ended is closed once code or err is set.
	ended chan struct{}
	code  int
	err   error
}

type runningCommand struct {
	Handle  string `json:"handle"`
	Service string `json:"service,omitempty"`
	Command string `json:"command"`
}

// A processGroup is a writer that parses the process group ID from the launcher's first line.
type processGroup struct{ id atomic.Int64 }

func (g *processGroup) Write(p []byte) (int, error) {
	if id, err := strconv.ParseInt(strings.TrimSpace(string(p)), 10, 32); err == nil && id > 1 {
		g.id.CompareAndSwap(0, id)
	}
	return len(p), nil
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

// kill sends SIGTERM to the command's process group, and then SIGKILL if the command has not exited.
func (c *command) kill(ctx context.Context) error {
	for _, signal := range []string{"TERM", "KILL"} {
		if id := c.group.id.Load(); id != 0 && c.running() {
			line := fmt.Sprintf("kill -s %s -- -%d || kill -%[1]s -%[2]d", signal, id) // BusyBox's kill accepts only the form without -s.
			if _, err := session.Run(ctx, c.connection, session.Command{Args: []string{"sh", "-c", line}, Stdout: io.Discard, Stderr: io.Discard}); err != nil {
				return fmt.Errorf("cannot terminate the command: %w", err)
			}
		}
		if c.wait(ctx, grace) {
			return nil
		}
	}
	return errors.New("a process that has left the command's process group still has the output open: find the process with ps, and kill it")
}

// commands holds the shell commands that tool calls have started, oldest first.
type commands struct {
	mu  sync.Mutex
	all []*command
}

func (cs *commands) add(c *command) error {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	ended := slices.DeleteFunc(slices.Clone(cs.all), (*command).running)
	if len(cs.all)-len(ended) >= maxRunning {
		return fmt.Errorf("%d commands are running, which is the limit: get their handles from list_environments, and call stop_command", maxRunning)
	}
	forgotten := ended[:max(0, len(ended)-maxRunning)]
	cs.all = append(slices.DeleteFunc(cs.all, func(c *command) bool { return slices.Contains(forgotten, c) }), c)
	return nil
}

func (cs *commands) find(handle string) (*command, error) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if i := slices.IndexFunc(cs.all, func(c *command) bool { return c.Handle == handle }); i >= 0 {
		return cs.all[i], nil
	}
	return nil, fmt.Errorf("no command has the handle %.40q: the command exited long ago, or belonged to an earlier MCP server process", handle)
}

func (cs *commands) runningIn(environment types.UID) []runningCommand {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	var list []runningCommand
	for _, c := range cs.all {
		if c.connection.environment == environment && c.running() {
			list = append(list, c.runningCommand)
		}
	}
	return list
}

type waitInput struct {
	WaitSeconds *uint16 `json:"wait_seconds,omitempty" jsonschema:"Seconds to wait for the command to exit, from 0 to 600. Many clients time out after 60: wait at most 50, then continue with read_output. Default: 30."`
}

func (w waitInput) limit() time.Duration {
	if w.WaitSeconds == nil {
		return defaultWait
	}
	return min(time.Duration(*w.WaitSeconds)*time.Second, longestWait)
}

type runInput struct {
	containerInput
	Command string `json:"command" jsonschema:"A command line or script. It runs without a terminal in bash, or in sh if the image does not have bash."`
	Folder  string `json:"folder,omitempty" jsonschema:"The working directory. Default: the cloned repository, or else the image's working directory or the home."`
	Input   string `json:"input,omitempty" jsonschema:"The command's standard input."`
	waitInput
}

type result struct {
	Output   string `json:"output" jsonschema:"Standard output and standard error. Long output is truncated in the middle."`
	ExitCode *int   `json:"exit_code,omitempty" jsonschema:"Absent while the command runs."`
	Handle   string `json:"handle,omitempty" jsonschema:"Present while the command runs, for read_output and stop_command."`
}

func (s *server) run(ctx context.Context, in runInput) (result, error) {
	if strings.ContainsRune(in.Command+in.Folder, 0) {
		return result{}, errors.New("the arguments \"command\" and \"folder\" cannot contain NUL: pass such data in the argument \"input\"")
	}
	_, conn, err := s.enter(ctx, in.containerInput)
	if err != nil {
		return result{}, err
	}
	c := &command{
		runningCommand: runningCommand{Handle: rand.String(8), Service: conn.service, Command: fmt.Sprintf("%.200s", in.Command)},
		connection:     conn, ended: make(chan struct{}),
	}
	if err := s.commands.add(c); err != nil {
		return result{}, err
	}
	lasting := context.WithoutCancel(ctx)
	go func() {
		defer close(c.ended)
		c.code, c.err = session.Run(lasting, conn, session.Command{
			Args:  []string{"sh", "-c", launcher, "sh", conn.resolve(cmp.Or(in.Folder, ".")), in.Command},
			Stdin: strings.NewReader(in.Input), Stdout: &c.output, Stderr: &c.group,
		})
	}()
	if c.wait(ctx, in.limit()); ctx.Err() != nil {
		go c.kill(lasting) //nolint:errcheck // The tool call was canceled, so no client has the command's handle or reads an error.
		return result{}, ctx.Err()
	}
	return c.result()
}

// result returns the command's output, and its exit code or handle. It returns an error only if the exit code is unknown. A nonzero exit
// code is a normal result.
func (c *command) result() (result, error) {
	switch {
	case c.running():
		return result{Output: c.output.take(true), Handle: c.Handle}, nil
	case c.err == nil:
		return result{Output: c.output.take(false), ExitCode: &c.code}, nil
	case strings.Contains(c.err.Error(), "executable file not found"):
		return result{}, errors.New("the image has no shell: choose an image that has sh. read_file and write_file work without a shell")
	default:
		return result{}, fmt.Errorf("%w. The command's last output was:\n%s", c.err, c.output.take(false))
	}
}

type handle struct {
	Handle string `json:"handle" jsonschema:"The handle that run_command returned."`
}

type readOutputInput struct {
	handle
	waitInput
}

func (s *server) readOutput(ctx context.Context, in readOutputInput) (result, error) {
	c, err := s.commands.find(in.Handle)
	if err != nil {
		return result{}, err
	}
	if c.wait(ctx, in.limit()); ctx.Err() != nil { // Keep the output for the next call.
		return result{}, ctx.Err()
	}
	return c.result()
}

func (s *server) stopCommand(ctx context.Context, in handle) (result, error) {
	c, err := s.commands.find(in.Handle)
	if err != nil {
		return result{}, err
	}
	if err := c.kill(ctx); err != nil {
		return result{}, err
	}
	return c.result()
}
