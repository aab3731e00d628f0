package subresources

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/internal/relay"
)

// startFailurePrefix begins the message that docker writes to the standard output of a command that it cannot start.
const startFailurePrefix = "OCI runtime exec failed: "

// runCommand runs a command, and returns its result as the error for the caller. If docker cannot start the command, docker's message
// becomes that error, as on a cluster. The message would otherwise end up in a file to which the caller redirects the output.
func runCommand(ctx context.Context, c container, command engine.Command, s engine.Streams) error {
	stdout := &startFailureFilter{to: s.Stdout}
	s.Stdout = stdout
	code, err := c.engine.Exec(ctx, c.ID, command, s)
	if err == nil && stdout.held != nil && (code == 126 || code == 127) {
		return errors.New(string(bytes.TrimSpace(stdout.held)))
	}
	return cmp.Or(err, stdout.flush(), relay.Exited(code))
}

// A startFailureFilter holds back a command's first output if it looks like docker's message, until more output follows.
type startFailureFilter struct {
	to      io.Writer
	written bool
	held    []byte
}

func (f *startFailureFilter) Write(p []byte) (int, error) {
	first := !f.written
	f.written = true
	if first && bytes.HasPrefix(p, []byte(startFailurePrefix)) {
		f.held = bytes.Clone(p)
		return len(p), nil
	}
	if err := f.flush(); err != nil {
		return 0, err
	}
	return f.to.Write(p)
}

func (f *startFailureFilter) flush() error {
	if f.held == nil {
		return nil
	}
	_, err := f.to.Write(f.held)
	f.held = nil
	return err
}
