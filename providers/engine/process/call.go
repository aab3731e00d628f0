package process

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"

	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// A call is a request to the shim whose response is being read.
type call struct {
	wire.Stream

	end func()
}

// An upload sends the data that follows a request. If it returns an error, the call fails.
type upload func(context.Context, *wire.Stream) error

// do sends a request that has no result to the shim, and waits for it to complete.
func (e *Engine) do(ctx context.Context, r wire.Request) error {
	return e.exchange(ctx, r, nil, nil, nil, nil)
}

// get sends a request without input or output streams to the shim, and returns its result.
func get[T any](ctx context.Context, e *Engine, r wire.Request) (result T, err error) {
	err = e.exchange(ctx, r, nil, &result, nil, nil)
	return result, err
}

func (e *Engine) exchange(ctx context.Context, r wire.Request, send upload, result any, stdout, stderr io.Writer) error {
	c, err := e.open(ctx, r, send)
	if err != nil {
		return err
	}
	defer c.end()
	return c.Await(result, stdout, stderr)
}

// download sends a request whose response is a JSON header, followed by a file. It decodes the header, and returns a reader for the file.
func (e *Engine) download(ctx context.Context, r wire.Request, header any) (io.ReadCloser, error) {
	c, err := e.open(ctx, r, nil)
	if err != nil {
		return nil, err
	}
	if err := c.ReceiveJSON(header); err != nil {
		c.end()
		return nil, err
	}
	return downloaded{c.File(), c.end}, nil
}

type downloaded struct {
	io.Reader

	end func()
}

func (d downloaded) Close() error {
	d.end()
	return nil
}

// open sends a request, and returns once the shim begins to respond.
func (e *Engine) open(ctx context.Context, r wire.Request, send upload) (*call, error) {
	conn, err := e.connection(ctx)
	if err != nil {
		return nil, err
	}
	ctx, fail := context.WithCancelCause(ctx)
	explain := func(err error) error {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return fmt.Errorf("the connection to the node was lost: %w", err)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodPost, "http://shim/", requestBody(ctx, r, send, fail))
	if err != nil {
		fail(nil)
		return nil, err
	}
	response, err := conn.shim.RoundTrip(request) //nolint:bodyclose // The body is closed when the call ends.
	if err != nil {
		defer fail(nil)
		return nil, explain(err)
	}
	return &call{Stream: wire.Stream{In: explained{response.Body, explain}}, end: func() {
		fail(nil)
		_ = response.Body.Close()
	}}, nil
}

func requestBody(ctx context.Context, r wire.Request, send upload, fail context.CancelCauseFunc) io.Reader {
	body, pipe := io.Pipe()
	context.AfterFunc(ctx, func() { pipe.CloseWithError(context.Cause(ctx)) })
	go func() {
		stream := &wire.Stream{Out: pipe}
		err := stream.SendJSON(wire.Message, r)
		if err == nil && send != nil {
			err = send(ctx, stream)
		}
		// Ignore ErrClosedPipe. It means that the shim has responded early, and that response contains the reason.
		if err != nil && !errors.Is(err, io.ErrClosedPipe) {
			fail(err)
		}
		pipe.CloseWithError(err)
	}()
	return body
}

// explained is a reader that passes its errors through explain.
type explained struct {
	reader  io.Reader
	explain func(error) error
}

func (e explained) Read(p []byte) (int, error) {
	n, err := e.reader.Read(p)
	if err != nil {
		err = e.explain(err)
	}
	return n, err
}
