//go:build linux

package builder

import (
	"context"
	"io/fs"
	"path/filepath"
	"syscall"
	"time"

	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
)

const pollInterval = 100 * time.Millisecond

// awaitFull returns [ErrFull] once folder uses 90% of its volume's space or inodes, before any write can fail.
//
// Some volumes are directories on a node's disk and have no enforced limit. For those, the directory is measured whenever disk usage has
// grown enough that the limit could have been reached.
func awaitFull(ctx context.Context, folder string, size int64) error {
	// used is an upper bound on the directory's current size, which is unknown at first.
	used, diskBefore := size, int64(0)
	for {
		disk, err := statfs.Measure(folder)
		if err != nil {
			return err
		}
		total, free := disk.Bytes, disk.FreeBytes
		limit := min(size, total) / 10 * 9
		used += max(0, total-free-diskBefore)
		diskBefore = total - free
		switch {
		case total <= size:
			used = total - free
		case used > limit:
			used = measure(folder)
		}
		if used > limit || lowOnInodes(disk, size) {
			return ErrFull
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}

// lowOnInodes reports whether a volume uses 90% of its inodes. The inodes of a much larger disk are those of other volumes too, and deleting
// the cache would not help.
func lowOnInodes(disk diskspace.Usage, size int64) bool {
	return disk.Bytes <= 2*size && disk.FreeInodes < disk.Inodes/10
}

// measure returns a directory's disk usage, like du -x. It skips the mounts of running build steps, which expose the same files again.
func measure(folder string) (bytes int64) {
	var root syscall.Stat_t
	_ = syscall.Stat(folder, &root) // On error, the walk finds nothing.
	linked := map[uint64]bool{}
	_ = filepath.WalkDir(folder, func(at string, entry fs.DirEntry, _ error) error {
		var s syscall.Stat_t
		switch gone := syscall.Lstat(at, &s) != nil; {
		case gone, linked[s.Ino]:
		case s.Dev != root.Dev && entry.IsDir():
			return fs.SkipDir
		default:
			bytes += s.Blocks * 512
			if s.Nlink > 1 && !entry.IsDir() {
				linked[s.Ino] = true
			}
		}
		return nil //nolint:nilerr // A file that was deleted during the walk uses no space.
	})
	return bytes
}
