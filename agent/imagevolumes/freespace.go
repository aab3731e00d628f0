//go:build linux

package imagevolumes

import (
	"fmt"

	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
)

const mebi = 1 << 20

// checkFreeSpace returns an error if the volume's file system has less free space than a plan needs.
func (j Job) checkFreeSpace(path string, p *plan) error {
	disk, err := statfs.Measure(j.Volume)
	free := disk.FreeBytes + disk.ReservedBytes
	if err != nil || p.bytes <= free {
		return nil //nolint:nilerr // Without a measurement, the copy still fails if the volume is full.
	}
	remedy := "delete files, or raise spec.runtime.home.size"
	// Name a size only if the file system is too small. A large one may be a disk that other volumes share.
	if files := int64(len(p.copy)); disk.Bytes < diskspace.SizeFor(p.bytes, files) {
		remedy = diskspace.Enlarge("", false, diskspace.SizeFor(disk.UsedBytes()+p.bytes, disk.UsedInodes()+files))
	}
	return fmt.Errorf("the image's files in %s need %s, and the home's volume has %s free: %s", path, formatMebibytes(p.bytes), formatMebibytes(free), remedy)
}

func formatMebibytes(bytes int64) string { return fmt.Sprintf("%dMi", (bytes+mebi-1)/mebi) }
