package mover

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/internal/diskspace"
	"github.com/steading-dev/steading/internal/diskspace/statfs"
	"github.com/steading-dev/steading/providers/backup/recipe"
	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

const (
	zfsMagic = 0x2fc12fc1
	// sizeTimeout limits the query for the size of a server's databases.
	sizeTimeout = 10 * time.Second
)

// A shortageError means that the order's data cannot fit into its volume.
type shortageError struct{ error }

// checkSpace returns an error if the order's Needs clearly exceed what its volume can hold after the current files are removed.
func (u *Mover) checkSpace(ctx context.Context) error {
	needs, dir := u.Order.Needs, u.Order.Dir
	before, err := measure(dir)
	if err != nil {
		return err
	}
	u.fileSystemSize = before.Bytes
	if shortage(needs, before, volumearchive.Footprint{}) == nil {
		return nil
	}
	occupied, err := volumearchive.Occupied(ctx, dir)
	if err != nil {
		return err
	}
	// The volume may be in use, so the more favorable measurement counts.
	after, err := measure(dir)
	if err != nil || shortage(needs, before, occupied) == nil {
		return err
	}
	return shortage(needs, after, occupied)
}

// measure returns the usage of a volume's file system, without the limits that do not predict whether data fits. ZFS and btrfs may compress
// files, and only ext4 has a fixed number of inodes.
func measure(dir string) (diskspace.Usage, error) {
	var s unix.Statfs_t
	if unix.Statfs(dir, &s) == nil && (s.Type == zfsMagic || s.Type == unix.BTRFS_SUPER_MAGIC) {
		return diskspace.Usage{}, nil
	}
	usage, err := statfs.Measure(dir)
	if s.Type != unix.EXT4_SUPER_MAGIC {
		usage.Inodes = 0
	}
	return usage, err
}

// shortage compares the needs with the space that is free once the occupied space is released. The mover runs as root, so it can use the
// reserved blocks. The formula also holds for a volume that is a directory on a shared disk.
func shortage(needs volumearchive.Footprint, disk diskspace.Usage, occupied volumearchive.Footprint) error {
	bytes, inodes := min(disk.Bytes, disk.FreeBytes+disk.ReservedBytes+occupied.Bytes), disk.FreeInodes+occupied.Inodes
	switch {
	case disk.Bytes > 0 && needs.Bytes > bytes:
		return failedError{DoesNotFit, shortageError{fmt.Errorf("the data needs at least %dMi, but the volume has room for only %dMi", (needs.Bytes-1)>>20+1, bytes>>20)}}
	case disk.Inodes > 0 && needs.Inodes > inodes:
		return failedError{DoesNotFit, shortageError{fmt.Errorf("the data has %d files and directories, but the volume has inodes for only %d", needs.Inodes, inodes)}}
	default:
		return nil
	}
}

// outOfSpace reports whether an error is caused by a volume that is too small.
func outOfSpace(err error) bool {
	return errors.As(err, new(shortageError)) || errors.Is(err, unix.ENOSPC) || errors.Is(err, unix.EDQUOT) || recipe.OutOfSpace(err)
}

// recordFootprint adds to the report what a volume's archive needs, and the size of the volume's file system.
func (u *Mover) recordFootprint(p *volumearchive.Packer) {
	u.volume.Needs = p.Footprint()
	disk, _ := measure(u.Order.Dir) // Ignore the error: the size is optional.
	u.fileSystemSize = disk.Bytes
}

// recordDatabaseSize adds the size of a server's databases to the report. A dump is complete without that size, so errors are ignored.
func (u *Mover) recordDatabaseSize(ctx context.Context, r recipe.Recipe) {
	sizer, ok := r.(recipe.Sizer)
	if !ok {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, sizeTimeout)
	defer cancel()
	if size, err := sizer.Size(ctx); err == nil {
		u.volume.Needs.Bytes = size
	}
}
