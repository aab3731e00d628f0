package host

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// dialSupervisor sends a request to a workload's supervisor. The connection closes with the context.
func dialSupervisor(ctx context.Context, w *store.Workload, r wire.Request) (*wire.Stream, error) {
	conn, err := (&net.Dialer{}).DialContext(ctx, "unix", w.Socket())
	if err != nil {
		return nil, fmt.Errorf("the workload is not running: %w", engine.ErrConflict)
	}
	context.AfterFunc(ctx, func() { _ = conn.Close() })
	supervisor := &wire.Stream{In: conn, Out: conn}
	return supervisor, supervisor.SendJSON(wire.Message, r)
}

func execute(ctx context.Context, w *store.Workload, r wire.Request, caller *wire.Stream) (int, error) {
	if len(r.Command.Args) == 0 {
		return 0, invalid("the command is empty")
	}
	if err := require(w, "the workload is not running", engine.Running); err != nil {
		return 0, err
	}
	return relay(ctx, w, r, caller)
}

func waitExec(ctx context.Context, w *store.Workload, r wire.Request, caller *wire.Stream) (int, error) {
	code, err := relay(ctx, w, r, caller)
	if errors.Is(err, engine.ErrConflict) {
		return 0, fmt.Errorf("the command's workload has stopped: %w", engine.ErrNotFound)
	}
	return code, err
}

func relay(ctx context.Context, w *store.Workload, r wire.Request, caller *wire.Stream) (code int, err error) {
	supervisor, err := dialSupervisor(ctx, w, r)
	if err != nil {
		return 0, err
	}
	go func() { _, _ = io.Copy(supervisor.Out, caller.In) }()
	err = supervisor.Await(&code, caller.Writer(wire.Data), caller.Writer(wire.Stderr))
	return code, err
}
