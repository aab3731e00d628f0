package containercmd

import (
	"context"
	"errors"
	"fmt"
	"io"

	"k8s.io/client-go/tools/remotecommand"
)

// checked calls stream, and cancels it with an error if the input cannot be read or the output cannot be written. Without this wrapper,
// client-go would only log such errors, and report that the command succeeded.
func checked(ctx context.Context, s remotecommand.StreamOptions, stream func(context.Context, remotecommand.StreamOptions) error) error {
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	if s.Stdin != nil {
		s.Stdin = checkedReader{s.Stdin, fail}
	}
	s.Stdout = checkedWriter{s.Stdout, fail}
	if s.Stderr != nil {
		s.Stderr = checkedWriter{s.Stderr, fail}
	}
	if err := stream(ctx, s); ctx.Err() == nil {
		return err
	}
	return context.Cause(ctx)
}

type checkedReader struct {
	from io.Reader
	fail func(error)
}

func (r checkedReader) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	if err != nil && !errors.Is(err, io.EOF) {
		r.fail(fmt.Errorf("cannot read the command's input: %w", err))
	}
	return n, err
}

type checkedWriter struct {
	to   io.Writer
	fail func(error)
}

func (w checkedWriter) Write(p []byte) (int, error) {
	n, err := w.to.Write(p)
	if err != nil {
		w.fail(fmt.Errorf("cannot write the command's output: %w", err))
	}
	return n, err
}

// unlessDone returns err, or nil if ctx is done, such as after Ctrl-C.
func unlessDone(ctx context.Context, err error) error {
	select {
	case <-ctx.Done():
		return nil
	default:
		return err
	}
}
