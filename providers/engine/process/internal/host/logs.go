package host

import (
	"bufio"
	"context"
	"errors"
	"io"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/logfile"
	"github.com/steading-dev/steading/providers/engine/process/internal/store"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

func logs(ctx context.Context, w *store.Workload, o engine.LogOptions, stream *wire.Stream) error {
	log := logfile.Reader{Dir: w.Path("logs")}
	if o.Tail > 0 {
		if err := log.Tail(o.Tail); err != nil {
			return err
		}
	}
	// Buffer the stdout and stderr frames in one buffer, which preserves their order.
	buffer := bufio.NewWriterSize(stream.Out, wire.Chunk)
	buffered := &wire.Stream{Out: buffer}
	late := func(t time.Time) bool { return !o.Until.IsZero() && t.After(o.Until) }
	send := func(r logfile.Record) error {
		switch {
		case r.At.Before(o.Since) || late(r.At):
			return nil
		case r.Stream == logfile.Stderr:
			return buffered.Send(wire.Stderr, r.Output)
		default:
			return buffered.Send(wire.Data, r.Output)
		}
	}
	return store.Poll(ctx, func() (bool, error) {
		state, err := observe(w) // Read this first, because the log is complete once the workload has ended.
		last := !o.Follow || !alive(state) || late(time.Now())
		return last, errors.Join(err, log.Each(send), buffer.Flush())
	})
}

func attach(ctx context.Context, w *store.Workload, stream *wire.Stream) error {
	if err := require(w, "the workload is not running", engine.Running); err != nil {
		return err
	}
	now := time.Now()
	supervisor, err := dialSupervisor(ctx, w, wire.Request{Op: wire.Attach})
	if err != nil {
		return err
	}
	go func() { _, _ = io.Copy(supervisor.Out, stream.In) }()
	return logs(ctx, w, engine.LogOptions{Follow: true, Since: now}, stream)
}
