package supervisor

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

const (
	// cannotExecute is the exit code of a command that did not start, as in a shell.
	cannotExecute = 126
	// keepResults is how long a command's exit code is retained.
	keepResults = 24 * time.Hour
)

type execution struct {
	done chan struct{}
	code int
}

// exec runs a command. If the caller disconnects, the command keeps running with its input closed and its output discarded.
func (s *supervisor) exec(c wire.Command, stream *wire.Stream) (int, error) {
	if !s.running() {
		return 0, fmt.Errorf("the workload is not running: %w", engine.ErrConflict)
	}
	e := &execution{done: make(chan struct{}), code: cannotExecute}
	defer close(e.done)
	if c.ID != "" {
		if _, known := s.execs.LoadOrStore(c.ID, e); known {
			return 0, fmt.Errorf("the command was already started: %w", engine.ErrConflict)
		}
		defer time.AfterFunc(keepResults, func() { s.execs.Delete(c.ID) })
	}
	p, err := s.spawn(c)
	if err != nil {
		_, _ = fmt.Fprintln(stream.Writer(wire.Stderr), err)
		return e.code, nil
	}
	go func() {
		feed(p, stream)
		_ = p.stdin.Close() // This hangs up a terminal.
	}()
	e.code = p.wait(stream.Writer(wire.Data), stream.Writer(wire.Stderr))
	return e.code, nil
}

// feed forwards input to the command until the caller disconnects.
func feed(p *child, stream *wire.Stream) {
	for {
		kind, payload, err := stream.Receive()
		var size engine.Size
		switch {
		case err != nil:
			return
		case kind == wire.Data:
			_, _ = p.stdin.Write(payload) // Ignore the error: a command need not read its input.
		case kind == wire.End && p.terminal:
			_, _ = io.WriteString(p.stdin, "\x04")
		case kind == wire.End:
			_ = p.stdin.Close()
		case kind == wire.Resize && p.terminal && json.Unmarshal(payload, &size) == nil: //nolint:musttag // Both ends use this type.
			_ = resize(p.stdin, size)
		}
	}
}

func (s *supervisor) waitExec(id string) (int, error) {
	found, _ := s.execs.Load(id)
	e, ok := found.(*execution)
	if !ok {
		return 0, fmt.Errorf("command %q: %w", id, engine.ErrNotFound)
	}
	<-e.done
	return e.code, nil
}
