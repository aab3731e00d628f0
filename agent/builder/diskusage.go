//go:build linux

package builder

import (
	"context"
	"io/fs"
	"path/filepath"
	"syscall"
	"time"
)

const pollInterval = 100 * time.Millisecond

// awaitFull returns [ErrFull] once folder uses 90% of its volume, before any write can fail.
//
// Some volumes are directories on a node's disk and have no enforced limit. For those, the directory is measured whenever disk usage has
// grown enough that the limit could have been reached.
func awaitFull(ctx context.Context, folder string, size int64) error {
	// used is an upper bound on the directory's current size, which is unknown at first.
	used, diskBefore := size, int64(0)
	for {
		var disk syscall.Statfs_t
		if err := syscall.Statfs(folder, &disk); err != nil {
			return err
		}
		total, free := int64(disk.Blocks)*disk.Bsize, int64(disk.Bavail)*disk.Bsize //nolint:gosec // No disk has 2^63 blocks.
		limit := min(size, total) / 10 * 9
		used += max(0, total-free-diskBefore)
		diskBefore = total - free
		switch {
		case total <= size:
			used = total - free
		case used > limit:
			used = measure(folder)
		}
		if used > limit {
			return ErrFull
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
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
