package process

import (
	"context"
	"net"
	"net/http"
	"time"

	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// shimTimeout limits the upload and the start of the shim.
const shimTimeout = 5 * time.Minute

// An attempt holds one connection attempt and its result. All calls to the node share it, and it continues if one of them is canceled.
// shim, architecture and err are set once done is closed.
type attempt struct {
	done   chan struct{}
	hangUp context.CancelFunc

	shim         *http.ClientConn
	architecture string
	err          error
}

func (a *attempt) broken() bool {
	select {
	case <-a.done:
		return a.err != nil || a.shim.Err() != nil
	default:
		return false
	}
}

// connection returns the current connection, or opens a new one.
func (e *Engine) connection(ctx context.Context) (*attempt, error) {
	a, err := e.currentAttempt(ctx)
	if err != nil {
		return nil, err
	}
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-a.done:
		return a, a.err
	}
}

func (e *Engine) currentAttempt(ctx context.Context) (*attempt, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case e.closed:
		return nil, net.ErrClosed
	case e.current == nil:
	case e.current.broken():
		e.current.hangUp()
	default:
		return e.current, nil
	}
	lifetime, hangUp := context.WithCancel(context.WithoutCancel(ctx))
	a := &attempt{done: make(chan struct{}), hangUp: hangUp}
	e.current = a
	go func() {
		defer close(a.done)
		if a.err = e.connect(lifetime, a); a.err != nil {
			hangUp()
		}
	}()
	return a, nil
}

// connect logs in and starts the shim. The connection closes with the context.
func (e *Engine) connect(ctx context.Context, a *attempt) error {
	client, err := e.login.Connect(ctx)
	if err != nil {
		return err
	}
	defer time.AfterFunc(shimTimeout, a.hangUp).Stop()
	var session net.Conn
	session, a.architecture, err = e.startShim(client)
	if err != nil {
		return err
	}
	transport := &http.Transport{DisableCompression: true, DialContext: func(context.Context, string, string) (net.Conn, error) { return session, nil }}
	transport.Protocols, transport.HTTP2 = wire.HTTP2()
	a.shim, err = transport.NewClientConn(ctx, "http", "shim:80")
	return err
}

// Close closes the connection and cancels all calls. Workloads keep running.
func (e *Engine) Close() error {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.closed = true; e.current != nil {
		e.current.hangUp()
	}
	e.registries.CloseIdleConnections()
	return nil
}
