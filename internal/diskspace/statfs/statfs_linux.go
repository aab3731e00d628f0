package statfs

import (
	"io/fs"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/internal/diskspace"
)

// Measure returns the usage of the file system that contains path.
func Measure(path string) (diskspace.Usage, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(path, &s); err != nil {
		return diskspace.Usage{}, &fs.PathError{Op: "statfs", Path: path, Err: err}
	}
	// Some network file systems report the largest possible count for "no limit".
	count := func(n uint64, unit int64) int64 { return int64(min(n, 1<<60/uint64(unit))) * unit } //nolint:gosec // The result is at most 2^60.
	block := max(s.Frsize, 1)
	return diskspace.Usage{
		Bytes: count(s.Blocks, block), FreeBytes: count(s.Bavail, block), ReservedBytes: max(0, count(s.Bfree, block)-count(s.Bavail, block)),
		Inodes: count(s.Files, 1), FreeInodes: count(s.Ffree, 1), ReadOnly: s.Flags&unix.ST_RDONLY != 0,
	}, nil
}
