// Package flock provides file locks for mutual exclusion between the processes of one machine.
package flock

import (
	"context"
	"errors"
	"fmt"
	"os"
	"syscall"
	"time"
)

// Lock takes an exclusive lock on a file, which it creates if necessary. The lock is held until unlock is called or this process exits.
// waiting, if not nil, is called once if another process holds the lock.
func Lock(ctx context.Context, path string, waiting func()) (unlock func(), err error) {
	for first := true; ; first = false {
		f, err := Try(path)
		if err == nil {
			return func() { _ = f.Close() }, nil
		}
		if !errors.Is(err, ErrLocked) {
			return nil, fmt.Errorf("cannot lock %s: %w", path, err)
		}
		if first && waiting != nil {
			waiting()
		}
		select {
		case <-ctx.Done():
			return nil, fmt.Errorf("cannot lock %s: another process holds the lock: %w", path, ctx.Err())
		case <-time.After(200 * time.Millisecond):
		}
	}
}

// ErrLocked means that another process holds the lock.
var ErrLocked = errors.New("another process holds the lock")

// Try takes the lock without waiting. Closing the returned file releases the lock. The lock file is never removed, because two processes
// could then lock different files of the same name.
func Try(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600) //nolint:gosec // The caller chooses the path.
	if err != nil {
		return nil, err
	}
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if err == nil {
		return f, nil
	}
	_ = f.Close()
	if errors.Is(err, syscall.EWOULDBLOCK) {
		return nil, ErrLocked
	}
	return nil, err
}
