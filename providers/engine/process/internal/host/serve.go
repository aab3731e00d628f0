// Package host executes the provider's requests on a node, as root. It keeps no state in memory, so several instances may run at once.
package host

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"os"
	"sync"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// Serve serves requests on standard input and output. When they close, it cancels all calls and waits until they have cleaned up.
func Serve(root store.Root) error {
	if err := root.Prepare(); err != nil {
		return err
	}
	if _, err := os.Stdout.WriteString(wire.Greeting); err != nil {
		return err
	}
	var calls sync.RWMutex
	server := &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { //nolint:gosec // The only client has logged in over SSH.
		calls.RLock()
		defer calls.RUnlock()
		stream, request := &wire.Stream{In: r.Body, Out: flusher{w}}, wire.Request{}
		if err := stream.ReceiveJSON(&request); err != nil {
			stream.Finish(nil, err)
			return
		}
		stream.Finish(handle(r.Context(), root, request, stream))
	})}
	server.Protocols, server.HTTP2 = wire.HTTP2()
	l := &session{conns: make(chan net.Conn, 1)}
	l.conns <- wire.Conn(os.Stdin, os.Stdout, l)
	_ = server.Serve(l) // It only fails because the session has ended.
	calls.Lock()
	return nil
}

func handle(ctx context.Context, root store.Root, r wire.Request, stream *wire.Stream) (any, error) {
	switch r.Op {
	case wire.Ping:
		return true, nil
	case wire.Node:
		return describe(ctx, root)
	case wire.Watch:
		return nil, watch(ctx, root, stream)
	case wire.Inspect:
		return inspect(root, r.Ref)
	case wire.FindUID:
		return findUID(root, r.Ref)
	case wire.Check:
		return nil, check(&store.Workload{Root: root, Spec: r.Spec, Limits: r.Limits}, r.Files...)
	case wire.Create:
		return store.IDOf(r.Ref), create(ctx, &store.Workload{Root: root, ID: store.IDOf(r.Ref), Ref: r.Ref, Spec: r.Spec, Limits: r.Limits})
	case wire.Remove:
		return nil, remove(ctx, root, store.IDOf(r.Ref), r.Remove)
	case wire.FindImage:
		return root.Image(r.Name)
	case wire.ListImages:
		return root.Images()
	case wire.Import:
		return nil, importImage(ctx, root, r.Image, r.Layers, stream)
	case wire.Tag:
		return nil, root.UpdateImages(ctx, func(x store.Index) error { return x.Tag(r.Image.Image) })
	case wire.Export:
		return nil, export(ctx, root, r.Name, stream)
	case wire.RemoveImage:
		return nil, removeImage(ctx, root, r.Name)
	case wire.Prune:
		return nil, prune(ctx, root)
	case wire.Start, wire.Stop, wire.Suspend, wire.Resume, wire.SetLimits, wire.SetRestart, wire.Commit:
		return nil, locked(ctx, root, r.ID, func(w *store.Workload) error { return change(ctx, w, r) })
	default:
		return access(ctx, root, r, stream)
	}
}

func change(ctx context.Context, w *store.Workload, r wire.Request) error {
	switch r.Op {
	case wire.Start:
		return start(ctx, w)
	case wire.Stop:
		return stop(ctx, w, r.Grace)
	case wire.Suspend:
		return suspend(ctx, w)
	case wire.Resume:
		return resume(w)
	case wire.SetLimits:
		return setLimits(ctx, w, r.Limits)
	case wire.SetRestart:
		return setRestart(w, r.Restart)
	default:
		return commit(ctx, w, r.Image.Names)
	}
}

// access handles the requests that may take a long time, such as logs, exec and copies. It does not hold the workload's lock for them.
func access(ctx context.Context, root store.Root, r wire.Request, stream *wire.Stream) (any, error) {
	w, err := root.Workload(r.ID)
	if err != nil {
		return nil, err
	}
	switch r.Op {
	case wire.Wait:
		return wait(ctx, w)
	case wire.Usage:
		return usage(w), nil
	case wire.Logs:
		return nil, logs(ctx, w, r.Logs, stream)
	case wire.Attach:
		return nil, attach(ctx, w, stream)
	case wire.Exec:
		return execute(ctx, w, r, stream)
	case wire.WaitExec:
		return waitExec(ctx, w, r, stream)
	case wire.CopyTo:
		return nil, copyTo(ctx, w, r.File, stream)
	case wire.CopyFrom:
		return nil, copyFrom(ctx, w, r.File.Path, stream)
	default:
		return nil, fmt.Errorf("%w: %s", engine.ErrNotImplemented, r.Op)
	}
}

// locked calls f while holding the workload's lock.
func locked(ctx context.Context, root store.Root, id string, f func(*store.Workload) error) error {
	unlock, err := root.Lock(ctx, id)
	if err != nil {
		return err
	}
	defer unlock()
	w, err := root.Workload(id)
	if err != nil {
		return err
	}
	return f(w)
}

// A session is a net.Listener that yields one connection: the standard input and output of the SSH session.
type session struct {
	conns   chan net.Conn
	closing sync.Once
}

func (s *session) Accept() (net.Conn, error) {
	if conn, ok := <-s.conns; ok {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (s *session) Close() error {
	s.closing.Do(func() { close(s.conns) })
	return nil
}

func (*session) Addr() net.Addr { return &net.UnixAddr{} }

type flusher struct{ w http.ResponseWriter }

func (f flusher) Write(p []byte) (int, error) {
	if n, err := f.w.Write(p); err != nil {
		return n, err
	}
	return len(p), http.NewResponseController(f.w).Flush()
}
