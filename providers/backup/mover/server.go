package mover

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/steading-dev/steading/providers/backup/recipe"
)

const (
	// smallDump is the size below which a dump is always stored in full, so that its bundle depends on no other.
	smallDump = 1 << 20
	// lockPoll is the interval at which a dump is checked for lock waits. The dump is aborted if two checks in a row find the same lock.
	lockPoll = time.Second
)

// errLocked aborts a dump that waits for a lock. The lock's holder may be frozen, and would then stay frozen until the dump has finished.
var errLocked = errors.New("the application holds a lock")

// dumpServer carries out the order's [Passes] for a store that is not a volume.
func (u *Mover) dumpServer(ctx context.Context, r recipe.Recipe, b bucket) error {
	err := u.dump(ctx, b, func(ctx context.Context, w io.Writer) error { return u.dumpUnlessLocked(ctx, r, w) })
	if err != nil || u.signature == nil || u.dataSize.Load() < smallDump {
		return err
	}
	return u.uploadIndex(ctx, b, nil)
}

func (u *Mover) dumpUnlessLocked(ctx context.Context, r recipe.Recipe, w io.Writer) error {
	watcher, ok := r.(recipe.LockWatcher)
	if !ok {
		return r.Dump(ctx, w)
	}
	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, abort := context.WithCancelCause(ctx)
	defer abort(nil)
	watching.Go(func() {
		if table := u.awaitLockWait(ctx, watcher); table != "" {
			abort(fmt.Errorf("%w on %s, so the dump cannot read it while the application is paused", errLocked, table))
		}
	})
	err := r.Dump(ctx, w)
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, errLocked) {
		return failedError{DatabaseLocked, cause}
	}
	return err
}

// awaitLockWait returns the name of a table whose lock the dump is waiting for. It returns "" once the dump no longer needs the pause.
func (u *Mover) awaitLockWait(ctx context.Context, watcher recipe.LockWatcher) string {
	for previous := ""; ; {
		select {
		case <-ctx.Done():
			return ""
		case <-time.After(lockPoll):
		}
		if u.Progress().Stage == Fixed {
			return ""
		}
		table, _ := watcher.AwaitedLock(ctx) // Ignore errors: the dump itself reports server failures.
		if table != "" && table == previous {
			return table
		}
		previous = table
	}
}
