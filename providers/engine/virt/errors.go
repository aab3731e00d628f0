package virt

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/steading-dev/steading/providers/engine"
)

// failed wraps a call's error with the failed action and the matching error of package engine, or returns nil for nil. It matches on the
// message, because yavirtd uses no status codes.
func (e *Engine) failed(ctx context.Context, what string, err error) error {
	if err == nil {
		return nil
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	deadline, limited := ctx.Deadline()
	switch words := strings.TrimLeft(status.Convert(err).Message(), ": "); {
	case ctx.Err() != nil:
		err = ctx.Err()
	case limited && !time.Now().Before(deadline): // The daemon's timer may fire before the local one.
		err = context.DeadlineExceeded
	case status.Code(err) == codes.Unavailable && e.unreachable != nil:
		err = e.unreachable
	case strings.Contains(words, "key not exists"):
		err = engine.ErrNotFound
	case strings.Contains(words, "cannot forward status"), strings.Contains(words, "non-running guest"):
		err = fmt.Errorf("%w: %s", engine.ErrConflict, words)
	default:
		err = errors.New(words)
	}
	return fmt.Errorf("cannot %s: %w", what, err)
}

func notImplemented(what string) error { return fmt.Errorf("%w: %s", engine.ErrNotImplemented, what) }
