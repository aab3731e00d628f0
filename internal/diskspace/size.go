package diskspace

import "fmt"

const (
	mebi = 1 << 20
	gibi = 1 << 30

	// BytesPerInode is the volume size for which ext4 creates one inode.
	BytesPerInode = 16 << 10
	// journalBytes is the smallest log of XFS, which takes a large part of a small volume.
	journalBytes = 64 * mebi
)

// SizeFor returns a volume size at which the given data leaves ext4 and XFS less than 90% full, in blocks and in inodes.
func SizeFor(bytes, inodes int64) int64 {
	return roundUp(max(bytes+journalBytes, inodes*BytesPerInode) / 3 * 4)
}

// Larger returns the smallest round size that is at least a quarter larger than size.
func Larger(size int64) int64 { return roundUp(size + size/4) }

func roundUp(size int64) int64 {
	step := int64(gibi)
	if size < gibi {
		step = 256 * mebi
	}
	return (size + step - 1) / step * step
}

// Quantity formats a size for a claim or a compose file, such as 512Mi or 3Gi. It rounds up to a whole mebibyte.
func Quantity(size int64) string {
	if size%gibi == 0 {
		return fmt.Sprint(size/gibi, "Gi")
	}
	return fmt.Sprint((size+mebi-1)/mebi, "Mi")
}
