package node

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/mock"
)

// hanging is a node that can be set to accept calls without ever responding.
type hanging struct {
	engine.Engine
	hangs, closed atomic.Bool
}

func (h *hanging) Ping(ctx context.Context) error {
	for h.hangs.Load() && ctx.Err() == nil {
		time.Sleep(time.Second)
	}
	return ctx.Err()
}

func (h *hanging) Watch(ctx context.Context, started func(), changed func(engine.Ref)) error {
	if err := h.Ping(ctx); err != nil {
		return err
	}
	return h.Engine.Watch(ctx, started, changed)
}

func (h *hanging) Close() error {
	h.closed.Store(true)
	return nil
}

func TestAHungNodeFailsAtOnceUntilItAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		machine, turns := &hanging{Engine: mock.New(nil)}, &atomic.Int64{}
		c := &connection{engine: machine}
		ctx, cancel := context.WithCancel(t.Context())
		go c.follow(ctx, func() { turns.Add(1) }, nil)
		for i, want := range []error{nil, errNoResponse, nil} {
			machine.hangs.Store(want != nil)
			time.Sleep(time.Hour)
			if _, err := c.get(); !errors.Is(err, want) || turns.Load() != int64(i+1) {
				t.Errorf("hour %d: got %v after %d reconciles, want %v", i+1, err, turns.Load(), want)
			}
		}
		cancel()
		if synctest.Wait(); !machine.closed.Load() {
			t.Error("the engine was not closed")
		}
	})
}
