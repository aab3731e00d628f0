//go:build linux

package imagevolumes

import (
	"fmt"
	"syscall"
)

const (
	mebi = 1 << 20
	gibi = 1 << 30
)

// checkFreeSpace returns an error if the volume has less free space than the given number of bytes. The error suggests a sufficient size.
func (j Job) checkFreeSpace(path string, need int64) error {
	var fs syscall.Statfs_t
	if need == 0 || syscall.Statfs(j.Volume, &fs) != nil {
		return nil //nolint:nilerr // If Statfs fails, skip the check: the copy still fails if the volume is full.
	}
	total, free := int64(fs.Blocks)*fs.Bsize, int64(fs.Bavail)*fs.Bsize //nolint:gosec // No disk has 2^63 bytes.
	used := total - free
	if j.Size > 0 && total > 2*j.Size {
		// The volume is a directory on a larger disk, so the disk's statistics do not reflect the volume's usage. Assume that the volume is
		// empty.
		used, free = 0, min(free, j.Size)
	}
	if need <= free {
		return nil
	}
	// Add 10% for file system overhead and the user's first files.
	enough := max((used+need)*11/10, j.Size)/gibi + 1
	return fmt.Errorf("the image's files in %s need %s, and the home's volume has %s free: set spec.runtime.home.size to %dGi",
		path, formatMebibytes(need), formatMebibytes(free), enough)
}

func formatMebibytes(bytes int64) string { return fmt.Sprintf("%dMi", (bytes+mebi-1)/mebi) }
