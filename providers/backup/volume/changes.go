package volume

import (
	"time"

	"golang.org/x/sys/unix"
)

// Tracks reports whether a folder's file system is known to move ctime at every change, and by this machine's clock. Others cache
// it, or miss writes through memory, so their volumes are only copied whole and at rest.
func Tracks(dir string) bool {
	var fs unix.Statfs_t
	if unix.Statfs(dir, &fs) != nil {
		return false
	}
	return fs.Type == unix.EXT4_SUPER_MAGIC || fs.Type == unix.XFS_SUPER_MAGIC || fs.Type == unix.BTRFS_SUPER_MAGIC
}

const (
	// grain is more than the step of the clock that stamps files.
	grain = 20 * time.Millisecond
	// liveGrain also outlasts a write that has moved ctime and is still under way.
	liveGrain = time.Second
)

// settled reports whether the next change of an entry will give it another ctime.
func settled(stat *unix.Stat_t, grain time.Duration) bool {
	if stat.Ctim.Nsec == 0 { // Small inodes count whole seconds.
		grain += time.Second
	}
	return time.Since(time.Unix(stat.Ctim.Unix())).Abs() > grain
}

// protect makes the next write through a mapping of the file move its ctime. The kernel notices only the first write to a page
// that is clean, so this writes the file's dirty pages out.
func protect(fd int) error {
	return unix.SyncFileRange(fd, 0, 0, unix.SYNC_FILE_RANGE_WAIT_BEFORE|unix.SYNC_FILE_RANGE_WRITE|unix.SYNC_FILE_RANGE_WAIT_AFTER)
}
