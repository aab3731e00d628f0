package service

import (
	"context"
	"fmt"
	"io"
	"os"
	"time"
)

const (
	// AwaitDataCommand waits until a clone's data is restored, and then execs a command.
	AwaitDataCommand = "await-data"
	// DataRestoredCommand ends that wait immediately.
	DataRestoredCommand = "data-restored"
	// RestoredFile exists once the data is restored. The kubelet may take a minute to write the file into a running pod.
	RestoredFile = "/.steading/restored/restored"
)

// AwaitData returns once the file exists, or a signal arrives.
func AwaitData(ctx context.Context, file string, restored <-chan os.Signal, log io.Writer) error {
	for first := true; ; first = false {
		if _, err := os.Stat(file); err == nil {
			return nil
		}
		if first {
			_, _ = fmt.Fprintln(log, "waiting for the restore")
		}
		select {
		case <-restored:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}
