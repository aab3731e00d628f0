package volumearchive

import (
	"time"

	"golang.org/x/sys/unix"
)

// Tracks reports whether a folder's file system is known to update ctime on every change, using this machine's clock. Other file systems
// cache ctime or miss memory-mapped writes, so their volumes are only copied in full and at rest.
func Tracks(dir string) bool {
	var fs unix.Statfs_t
	if unix.Statfs(dir, &fs) != nil {
		return false
	}
	return fs.Type == unix.EXT4_SUPER_MAGIC || fs.Type == unix.XFS_SUPER_MAGIC || fs.Type == unix.BTRFS_SUPER_MAGIC
}

const (
	// grain is a delay that exceeds the resolution of the clock that timestamps files.
	grain = 20 * time.Millisecond
	// liveGrain replaces grain for a volume that is in use. It also covers a write that has updated ctime and is still in progress.
	liveGrain = time.Second
)

// settled reports whether an entry's ctime is more than grain away from now, so that the entry's next change will give it a different
// ctime.
func settled(stat *unix.Stat_t, grain time.Duration) bool {
	if stat.Ctim.Nsec == 0 { // File systems with small inodes store ctime in whole seconds.
		grain += time.Second
	}
	return time.Since(time.Unix(stat.Ctim.Unix())).Abs() > grain
}

// protect ensures that the next memory-mapped write to the file updates its ctime. The kernel notices only the first write to a clean page,
// so protect flushes the file's dirty pages.
func protect(fd int) error {
	return unix.SyncFileRange(fd, 0, 0, unix.SYNC_FILE_RANGE_WAIT_BEFORE|unix.SYNC_FILE_RANGE_WRITE|unix.SYNC_FILE_RANGE_WAIT_AFTER)
}
