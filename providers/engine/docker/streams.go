package docker

import (
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strconv"
	"time"

	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
)

// Logs reads a container's log.
func (e *Engine) Logs(ctx context.Context, id string, o engine.LogOptions, stdout, stderr io.Writer) error {
	c, err := e.inspect(ctx, id)
	if err != nil {
		return err
	}
	options := moby.ContainerLogsOptions{ShowStdout: true, ShowStderr: true, Follow: o.Follow, Since: timestamp(o.Since), Until: timestamp(o.Until)}
	if o.Tail > 0 {
		options.Tail = strconv.Itoa(o.Tail)
	}
	log, err := e.api.ContainerLogs(ctx, id, options)
	if err == nil {
		defer log.Close() //nolint:errcheck // Nothing is written through this handle.
		err = split(log, c.Config.Tty, stdout, stderr)
	}
	return failure(ctx, cmp.Or(err, ctx.Err()), "read the container's log")
}

func timestamp(t time.Time) string {
	if t.IsZero() {
		return ""
	}
	return t.Format(time.RFC3339Nano)
}

// Attach attaches to a container's main process.
func (e *Engine) Attach(ctx context.Context, id string, s engine.Streams) error {
	c, err := e.inspect(ctx, id)
	switch {
	case err != nil:
		return err
	case !c.State.Running:
		return fmt.Errorf("cannot attach to a stopped container: %w", engine.ErrConflict)
	case s.Stdin != nil && !c.Config.OpenStdin:
		return fmt.Errorf("%w: the container was created without stdin", engine.ErrInvalid)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	conn, err := e.api.ContainerAttach(context.WithValue(ctx, hijacking{}, true), id,
		moby.ContainerAttachOptions{Stream: true, Stdin: s.Stdin != nil, Stdout: true, Stderr: true})
	if err == nil {
		err = relay(ctx, conn.HijackedResponse, c.Config.Tty, s, func(size moby.ContainerResizeOptions) { _, _ = e.api.ContainerResize(ctx, id, size) })
	}
	return failure(ctx, err, "attach to the container")
}

// relay connects streams to a process until its output ends. Canceling ctx closes the connection.
func relay(ctx context.Context, conn moby.HijackedResponse, tty bool, s engine.Streams, resize func(moby.ContainerResizeOptions)) error {
	if s.Stdin != nil {
		go func() {
			_, _ = io.Copy(conn.Conn, s.Stdin) // The process need not read all input.
			if !tty {                          // Keep a terminal's input open: Docker would close the output too.
				_ = conn.CloseWrite()
			}
		}()
	}
	go func() {
		for {
			select {
			case size, open := <-s.Resize:
				if !open {
					return
				}
				resize(moby.ContainerResizeOptions{Height: uint(size.Rows), Width: uint(size.Columns)})
			case <-ctx.Done():
				return
			}
		}
	}()
	return cmp.Or(split(conn.Reader, tty, s.Stdout, s.Stderr), ctx.Err())
}

// split demultiplexes Docker's output stream into stdout and stderr. It is used instead of Docker's stdcopy, which allocates whatever size
// a frame header states, and which treats a stream that is truncated within a frame as complete.
func split(from io.Reader, tty bool, stdout, stderr io.Writer) error {
	stdout, stderr = cmp.Or(stdout, io.Discard), cmp.Or(stderr, io.Discard)
	if tty {
		_, err := io.Copy(stdout, from)
		return err
	}
	to := map[byte]io.Writer{1: stdout, 2: stderr}
	for {
		var header [8]byte
		if _, err := io.ReadFull(from, header[:]); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		size := int64(binary.BigEndian.Uint32(header[4:]))
		if to[header[0]] == nil {
			text, _ := io.ReadAll(io.LimitReader(from, min(size, 1024)))
			return fmt.Errorf("docker closed the stream: %q", text)
		}
		if _, err := io.CopyN(to[header[0]], from, size); err != nil {
			return fmt.Errorf("the output is incomplete: %w", err)
		}
	}
}
