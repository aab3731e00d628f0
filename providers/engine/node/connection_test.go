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
	// responds is closed when the last hang ends. It is nil before the first hang.
	responds atomic.Pointer[chan struct{}]
	closed   atomic.Bool
}

// hang stops the node's responses until resume is called, which also answers the calls that are waiting.
func (h *hanging) hang() (resume func()) {
	responds := make(chan struct{})
	h.responds.Store(&responds)
	return func() { close(responds) }
}

func (h *hanging) Ping(ctx context.Context) error {
	if responds := h.responds.Load(); responds != nil {
		select {
		case <-*responds:
		case <-ctx.Done():
		}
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
		wantAfterAnHour := func(want error, reconciles int64) {
			t.Helper()
			time.Sleep(time.Hour)
			if _, err := c.get(); !errors.Is(err, want) || turns.Load() != reconciles {
				t.Errorf("got %v after %d reconciles, want %v after %d", err, turns.Load(), want, reconciles)
			}
		}
		wantAfterAnHour(nil, 1)
		resume := machine.hang()
		wantAfterAnHour(errNoResponse, 2)
		resume()
		wantAfterAnHour(nil, 3)
		cancel()
		if synctest.Wait(); !machine.closed.Load() {
			t.Error("the engine was not closed")
		}
	})
}
