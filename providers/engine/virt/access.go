package virt

import (
	"bytes"
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"math"
	"path"
	"regexp"
	"strconv"

	"google.golang.org/grpc"
	"google.golang.org/grpc/status"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

const (
	// maxFile is the size limit, in bytes, of a file that is copied to or from a guest. Such files are buffered in memory, because yavirtd
	// reports no file sizes and keeps partially written files.
	maxFile   = 16 << 20
	chunkSize = 64 << 10
)

// Logs writes the guest's /var/log/syslog.
func (e *Engine) Logs(ctx context.Context, id string, o engine.LogOptions, stdout, _ io.Writer) error {
	if o != (engine.LogOptions{Tail: o.Tail}) {
		return notImplemented("following a log, or filtering it by time")
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	chunks, err := e.api.Log(ctx, &yavirt.LogLines{Id: id, Last: int64(cmp.Or(o.Tail, -1))})
	if err == nil {
		err = receive(stdout, chunks, math.MaxInt)
	}
	return e.failed(ctx, "read the log", err)
}

func receive(to io.Writer, chunks grpc.ServerStreamingClient[yavirt.Chunk], limit int) error {
	for size := 0; size <= limit; {
		chunk, err := chunks.Recv()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		n, err := to.Write(chunk.GetData())
		if size += n; err != nil {
			return err
		}
	}
	return fmt.Errorf("the content has more than %d bytes", limit)
}

// failedCommand matches the error with which yavirtd reports a non-zero exit code.
var failedCommand = regexp.MustCompile(`(?s)return (\d{1,3}); stdout: (.*); stderr: (.*): exec return code is non-zero`)

// Exec runs a command as root through the guest's agent. All output is written to stdout after the command has finished.
func (e *Engine) Exec(ctx context.Context, id string, c engine.Command, s engine.Streams) (code int, _ error) {
	if len(c.Env) > 0 || c.User != "" || c.WorkingDir != "" || c.TTY || s.Stdin != nil {
		return 0, notImplemented("environment variables, a user, a working directory, stdin or a terminal for a command in a virtual machine")
	}
	if c.Record != nil {
		if err := c.Record(rand.Text()); err != nil {
			return 0, err
		}
	}
	answer, err := e.api.ExecuteGuest(ctx, &yavirt.Command{Id: id, Args: c.Args})
	output := answer.GetData()
	if m := failedCommand.FindStringSubmatch(status.Convert(err).Message()); m != nil {
		code, err = strconv.Atoi(m[1])
		output = []byte(m[2] + m[3])
	}
	if err == nil && s.Stdout != nil {
		_, err = s.Stdout.Write(output)
	}
	return code, e.failed(ctx, "run the command", err)
}

// WaitExec always returns [engine.ErrNotFound], because yavirtd identifies a command only in the response to it.
func (*Engine) WaitExec(context.Context, string, string) (int, error) {
	return 0, fmt.Errorf("cannot read the result of an interrupted command: %w", engine.ErrNotFound)
}

// CopyTo writes a file. It accepts only yavirtd's default owner and mode, because yavirtd cannot set them.
func (e *Engine) CopyTo(ctx context.Context, id string, f engine.File, content io.Reader) error {
	if err := checkFile(f); err != nil {
		return err
	}
	rest := &bytes.Buffer{}
	if _, err := io.CopyN(rest, content, f.Size); err != nil {
		return fmt.Errorf("cannot read the content of %s: %w", f.Path, err)
	}
	stream, err := e.api.CopyToGuest(ctx)
	if err != nil {
		return e.failed(ctx, "write "+f.Path, err)
	}
	for more := true; more; { // Send at least once, for an empty file. CloseAndRecv reports send errors.
		chunk := rest.Next(chunkSize)
		more = stream.Send(&yavirt.GuestFile{Id: id, Path: path.Join("/", f.Path), Content: chunk, Size: int64(len(chunk))}) == nil && rest.Len() > 0
	}
	answer, err := stream.CloseAndRecv()
	if answer.GetFailed() {
		err = errors.New(answer.GetMessage())
	}
	return e.failed(ctx, "write "+f.Path, err)
}

func checkFile(f engine.File) error {
	if f.UID != 0 || f.GID != 0 || f.Mode != 0o644 || f.Size > maxFile {
		return notImplemented("a file in a virtual machine must be owned by root, have mode 0644 and be at most 16Mi")
	}
	return nil
}

// CopyFrom reads a file of a running guest. Its owner and mode are not known.
func (e *Engine) CopyFrom(ctx context.Context, id, name string) (engine.File, io.ReadCloser, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	content := &bytes.Buffer{}
	chunks, err := e.api.Cat(ctx, &yavirt.GuestFile{Id: id, Path: path.Join("/", name)})
	if err == nil {
		err = receive(content, chunks, maxFile)
	}
	if err != nil {
		return engine.File{}, nil, e.failed(ctx, "read "+name, err)
	}
	return engine.File{Path: name, Size: int64(content.Len())}, io.NopCloser(content), nil
}
