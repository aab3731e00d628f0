package tools

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/steading-dev/steading/agent/background"
	"github.com/steading-dev/steading/agent/session"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
)

const (
	defaultWait = 30 * time.Second
	longestWait = 10 * time.Minute
	// queryTimeout is how long a container may take to hang up its commands.
	queryTimeout = 10 * time.Second
	// queriesAtOnce is the number of containers whose commands are listed concurrently.
	queriesAtOnce = 4
)

// do sends a request to the table that holds an owner's commands.
func (c *connection) do(ctx context.Context, owner string, q background.Request) (background.Result, error) {
	if c.bound {
		return c.local.Do(ctx, q)
	}
	return session.CallTable(ctx, c, owner, q)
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
	Refused  string `json:"refused,omitempty" jsonschema:"Present if the environment's allowlist of hosts has recently refused connections."`
}

func resultOf(ref commandRef, r background.Result, err error) (result, error) {
	switch {
	case errors.Is(err, background.ErrInterrupted):
		return result{}, fmt.Errorf("%w. The command may still be running: call read_output with the handle %s", err, ref)
	case err != nil && strings.Contains(err.Error(), "executable file not found"):
		return result{}, errors.New("the image has no shell: choose an image that has sh. read_file and write_file work without a shell")
	case err != nil:
		return result{}, err
	case r.ExitCode == nil:
		return result{Output: r.Output, Handle: ref.String()}, nil
	}
	return result{Output: r.Output, ExitCode: r.ExitCode}, nil
}

func (s *Server) run(ctx context.Context, in runInput) (result, error) {
	if strings.ContainsRune(in.Command+in.Folder, 0) {
		return result{}, errors.New("the arguments \"command\" and \"folder\" cannot contain NUL: pass such data in the argument \"input\"")
	}
	e, conn, err := s.enter(ctx, in.containerInput)
	if err != nil {
		return result{}, err
	}
	s.used.Store(conn.container, true)
	ref := newCommandRef(e, conn.service, s.owner, rand.String(8))
	script := background.Script{Text: in.Command, Folder: conn.resolve(cmp.Or(in.Folder, ".")), Input: in.Input}
	r, err := conn.do(ctx, s.owner, background.Request{Operation: background.Run, ID: ref.id, Script: script, Wait: in.limit()})
	if ctx.Err() != nil && !s.shuttingDown() {
		//nolint:errcheck // The client has canceled the call, so it neither has the command's handle nor reads an error.
		go conn.do(context.WithoutCancel(ctx), s.owner, background.Request{Operation: background.Stop, ID: ref.id})
	}
	out, err := resultOf(ref, r, err)
	if err == nil {
		out.Refused = conn.newRefusals(ctx, s.caller, e)
	}
	return out, err
}

// shuttingDown reports whether the login service is shutting down, which cancels calls but must not stop their commands.
func (s *Server) shuttingDown() bool {
	if s.Hosted == nil {
		return false
	}
	select {
	case <-s.Hosted.Draining:
		return true
	default:
		return false
	}
}

type handle struct {
	Handle string `json:"handle" jsonschema:"The handle that run_command returned."`
}

type readOutputInput struct {
	handle
	waitInput
}

func (s *Server) readOutput(ctx context.Context, in readOutputInput) (result, error) {
	return s.follow(ctx, in.handle, background.Request{Operation: background.Read, Wait: in.limit()})
}

func (s *Server) stopCommand(ctx context.Context, in handle) (result, error) {
	return s.follow(ctx, in, background.Request{Operation: background.Stop})
}

// follow sends a request about an earlier command. It does not start a stopped environment, whose commands are gone.
func (s *Server) follow(ctx context.Context, in handle, q background.Request) (result, error) {
	ref, err := parseHandle(in.Handle)
	if err != nil {
		return result{}, err
	}
	e, err := s.find(ctx, ref.environment)
	if err != nil {
		return result{}, err
	}
	if power.Stopped(e) {
		return result{}, fmt.Errorf("environment %s was stopped, which terminated the command and discarded its output: run the command again", client.NameOf(e))
	}
	to, err := containerOf(e, ref.service)
	if err != nil {
		return result{}, err
	}
	conn, err := s.connectionTo(ctx, e, to)
	if err != nil {
		return result{}, err
	}
	q.ID = ref.id
	r, err := conn.do(ctx, s.ownerOf(ref), q)
	out, err := resultOf(ref, r, err)
	if err == nil {
		out.Refused = conn.newRefusals(ctx, s.caller, e)
	}
	return out, err
}

// hangUp sends SIGHUP to the running commands. It ignores errors, because the client has disconnected.
func (s *Server) hangUp(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	var group sync.WaitGroup
	for _, c := range s.connections.list() {
		group.Go(func() { _, _ = c.do(ctx, s.owner, background.Request{Operation: background.HangUp}) })
	}
	group.Wait()
}

// HoldsCommands reports whether a command is running that closing the server would terminate.
func (s *Server) HoldsCommands(ctx context.Context) bool {
	return slices.ContainsFunc(s.connections.list(), func(c *connection) bool {
		r, _ := c.local.Do(ctx, background.Request{Operation: background.List}) // Listing a local table cannot fail.
		return len(r.Running) > 0
	})
}
