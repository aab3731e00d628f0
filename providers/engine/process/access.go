package process

import (
	"context"
	"crypto/rand"
	"io"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// Logs writes the output that the node has stored.
func (e *Engine) Logs(ctx context.Context, id string, o engine.LogOptions, stdout, stderr io.Writer) error {
	return e.exchange(ctx, wire.Request{Op: wire.Logs, ID: id, Logs: o}, nil, nil, stdout, stderr)
}

// Attach forwards input to the main process, and streams its new output.
func (e *Engine) Attach(ctx context.Context, id string, s engine.Streams) error {
	return e.exchange(ctx, wire.Request{Op: wire.Attach, ID: id}, input(s, true), nil, s.Stdout, s.Stderr)
}

// Exec runs a command in the workload's systemd unit. If the command cannot be executed, the reason is written to stderr and the exit code
// is 126.
func (e *Engine) Exec(ctx context.Context, id string, c engine.Command, s engine.Streams) (code int, err error) {
	command := wire.Command{Args: c.Args, Env: c.Env, User: c.User, WorkingDir: c.WorkingDir, TTY: c.TTY}
	if c.Record != nil {
		// Connect before calling c.Record. A recorded command is not run again, so it must not be recorded while the node is unreachable.
		if _, err := e.connection(ctx); err != nil {
			return 0, err
		}
		command.ID = rand.Text()
		if err := c.Record(command.ID); err != nil {
			return 0, err
		}
	}
	err = e.exchange(ctx, wire.Request{Op: wire.Exec, ID: id, Command: command}, input(s, c.TTY), &code, s.Stdout, s.Stderr)
	return code, err
}

// input returns an upload that sends stdin and terminal sizes. If there is no stdin, it closes the process's input, unless keepOpen is set.
func input(s engine.Streams, keepOpen bool) upload {
	return func(ctx context.Context, stream *wire.Stream) (err error) {
		sent, sizes := make(chan error, 1), s.Resize
		if s.Stdin != nil {
			go func() { sent <- stream.SendFile(s.Stdin) }()
		} else if !keepOpen {
			return stream.Send(wire.End, nil)
		}
		for err == nil {
			select {
			case <-ctx.Done():
				return ctx.Err()
			case err = <-sent:
			case size, open := <-sizes:
				if open {
					err = stream.SendJSON(wire.Resize, size)
				} else {
					sizes = nil
				}
			}
		}
		return err
	}
}

// WaitExec returns a command's exit code. The node discards the code after a day, or when the workload's run ends.
func (e *Engine) WaitExec(ctx context.Context, id, execID string) (int, error) {
	return get[int](ctx, e, wire.Request{Op: wire.WaitExec, ID: id, Command: wire.Command{ID: execID}})
}

// CopyTo replaces a file once all of it has arrived.
func (e *Engine) CopyTo(ctx context.Context, id string, f engine.File, content io.Reader) error {
	return e.exchange(ctx, wire.Request{Op: wire.CopyTo, ID: id, File: f}, func(_ context.Context, stream *wire.Stream) error {
		if content == nil {
			return stream.Send(wire.End, nil)
		}
		return stream.SendFile(content)
	}, nil, nil, nil)
}

// CopyFrom opens a file.
func (e *Engine) CopyFrom(ctx context.Context, id, path string) (f engine.File, content io.ReadCloser, err error) {
	content, err = e.download(ctx, wire.Request{Op: wire.CopyFrom, ID: id, File: engine.File{Path: path}}, &f)
	return f, content, err
}

// Usage reads the CPU and memory counters of the workload's systemd slice.
func (e *Engine) Usage(ctx context.Context, id string) (engine.Usage, error) {
	return get[engine.Usage](ctx, e, wire.Request{Op: wire.Usage, ID: id})
}
