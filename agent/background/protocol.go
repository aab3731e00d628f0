// Package background runs a coding agent's shell commands, and keeps their output until a client reads it.
//
// A [Table] holds the commands of one owner in one container. It normally lives in a daemon in that container, which [Serve] implements. A
// command therefore outlives the connection that started it, and any later connection can read its output. Clients reach the daemon through
// package session, and send one [Request] on each connection.
package background

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"
)

// Command is the agent subcommand that calls [Serve].
const Command = "commands"

// Limits of a message, in bytes. The client limits the response, because the container's user can replace the daemon.
const maxRequest, maxResponse = 64 << 20, 512 << 10

// ErrInterrupted means that the connection closed before the response arrived. The request may have had its effect.
var ErrInterrupted = errors.New("the connection to the environment closed before the command's result arrived")

// An Operation selects what a [Request] does.
type Operation string

// Operations of a [Table].
const (
	// Run starts a command, and then acts like Read.
	Run Operation = "run"
	// Read waits for a command to exit, and returns its unread output.
	Read Operation = "read"
	// Stop terminates a command, and returns its unread output.
	Stop Operation = "stop"
	// List returns the running commands.
	List Operation = "list"
	// HangUp sends SIGHUP to all running commands. The daemon then exits.
	HangUp Operation = "hang-up"
)

// A Request is one operation on a [Table].
type Request struct {
	Operation Operation `json:"operation"`
	// ID identifies the command. The client chooses it, so that it can stop a command without having received a response.
	ID     string `json:"id,omitempty"`
	Script Script `json:"script,omitzero"`
	// Wait is how long Run and Read wait for the command to exit.
	Wait time.Duration `json:"wait,omitempty"`
}

// A Script is a shell command line with its working directory and standard input.
type Script struct {
	Text   string `json:"text"`
	Folder string `json:"folder"`
	Input  string `json:"input,omitempty"`
}

// Launcher is the shell script that runs the command line $2 in the directory $1. It redirects standard error to standard output, so that
// both arrive as one stream in their original order.
const Launcher = `exec 2>&1; cd "$1" || exit; if command -v bash >/dev/null; then exec bash -c "$2"; fi; exec sh -c "$2"`

// A Result is the response to a [Request].
type Result struct {
	Output string `json:"output,omitempty"`
	// ExitCode is nil while the command runs.
	ExitCode *int `json:"exitCode,omitempty"`
	// Running answers List.
	Running []Entry `json:"running,omitempty"`
}

// An Entry describes a running command.
type Entry struct {
	ID string `json:"id"`
	// Text is the beginning of the command line.
	Text string `json:"text"`
}

type response struct {
	Result
	Problem string `json:"problem,omitempty"`
}

// Call sends a request to a daemon, and closes the connection. If ctx is canceled, the daemon keeps the command's output for the next call.
func Call(ctx context.Context, conn io.ReadWriteCloser, q Request) (Result, error) {
	defer conn.Close() //nolint:errcheck // The response is complete before the connection closes.
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	var r response
	err := json.NewEncoder(conn).Encode(q)
	if err == nil {
		err = json.NewDecoder(io.LimitReader(conn, maxResponse)).Decode(&r)
	}
	switch {
	case err != nil && ctx.Err() != nil:
		return Result{}, ctx.Err()
	case err != nil:
		return Result{}, ErrInterrupted
	case r.Problem != "":
		return Result{}, errors.New(r.Problem)
	}
	return r.Result, nil
}

// answer serves the one request of a connection, and returns its operation.
func (t *Table) answer(ctx context.Context, conn io.ReadWriter) Operation {
	var (
		q Request
		r response
	)
	err := json.NewDecoder(io.LimitReader(conn, maxRequest)).Decode(&q)
	if err != nil {
		err = fmt.Errorf("the request is not valid JSON of at most %d MiB: %w", maxRequest>>20, err)
	} else {
		ctx, disconnected := context.WithCancel(ctx)
		defer disconnected()
		go func() {
			_, _ = io.Copy(io.Discard, conn) // This returns when the client disconnects.
			disconnected()
		}()
		r.Result, err = t.Do(ctx, q)
	}
	if err != nil {
		r.Problem = err.Error()
	}
	_ = json.NewEncoder(conn).Encode(r) //nolint:errchkjson // Encode fails only if the client has disconnected.
	return q.Operation
}
