package flush

import (
	"errors"
	"fmt"
	"io/fs"
	"time"

	"github.com/prometheus/procfs"

	"github.com/steading-dev/steading/agent/mountpoint"
)

// writebackTime is a generous limit for the time after which the kernel has flushed a file by itself. The default is about 30 seconds.
const writebackTime = 5 * time.Minute

// Volumes flushes what a command that began at the given time has written to the container's volumes. It includes slightly older changes,
// because the command may have relied on the files of a failed attempt.
func Volumes(began time.Time) error {
	mounts, err := procfs.GetMounts()
	if err != nil {
		return fmt.Errorf("cannot list the mounts: %w", err)
	}
	for _, point := range mountpoint.Writable(mounts) {
		// Skip a mount that is hidden by another one, or that the container's user cannot open.
		if err := Tree(point, began.Add(-writebackTime)); err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission) {
			return fmt.Errorf("cannot write the files in %s to their disk: %w", point, err)
		}
	}
	return nil
}
