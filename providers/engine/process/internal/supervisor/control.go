package supervisor

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// listen serves the shim's requests on a socket that only root can access.
func (s *supervisor) listen(ctx context.Context) error {
	socket := s.workload.Socket()
	if err := errors.Join(os.MkdirAll(filepath.Dir(socket), 0o700), os.RemoveAll(socket)); err != nil {
		return err
	}
	l, err := (&net.ListenConfig{}).Listen(ctx, "unix", socket)
	if err != nil {
		return err
	}
	go accept(l, s.handle)
	return nil
}

func (s *supervisor) handle(conn net.Conn) {
	stream, r := &wire.Stream{In: conn, Out: conn}, wire.Request{}
	if err := stream.ReceiveJSON(&r); err != nil {
		return
	}
	switch r.Op {
	case wire.Stop:
		s.stops <- r.Grace
		_, _ = io.Copy(io.Discard, conn) // Never respond: the supervisor's exit closes the connection.
	case wire.Attach:
		if s.running() {
			feed(s.main, stream)
		}
	case wire.Exec, wire.WaitExec:
		if s.answering.TryRLock() {
			defer s.answering.RUnlock()
		}
		if r.Op == wire.Exec {
			stream.Finish(s.exec(r.Command, stream))
		} else {
			stream.Finish(s.waitExec(r.Command.ID))
		}
	default:
		stream.Finish(nil, fmt.Errorf("%w until the workload is stopped and started again: %s", engine.ErrNotImplemented, r.Op))
	}
}
