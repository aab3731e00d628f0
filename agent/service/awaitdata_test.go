package service

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
)

// onWait is a log that calls a function when the wait begins.
type onWait func()

func (f onWait) Write(p []byte) (int, error) {
	f()
	return len(p), nil
}

func TestOnlyTheFileOrTheSignalEndsTheWaitForData(t *testing.T) {
	file, restored := filepath.Join(t.TempDir(), "restored"), make(chan os.Signal, 1)
	ctx, stop := context.WithCancel(t.Context())
	if err := AwaitData(ctx, file, restored, onWait(stop)); !errors.Is(err, context.Canceled) {
		t.Errorf("after a stop: %v", err)
	}
	if err := AwaitData(t.Context(), file, restored, onWait(func() { restored <- os.Interrupt })); err != nil {
		t.Errorf("after the signal: %v", err)
	}
	var failure error
	if err := AwaitData(t.Context(), file, restored, onWait(func() { failure = os.WriteFile(file, nil, 0o600) })); err != nil || failure != nil {
		t.Errorf("after the file has appeared: %v, %v", err, failure)
	}
	if err := AwaitData(ctx, file, restored, io.Discard); err != nil {
		t.Errorf("a later pod waits: %v", err)
	}
}
