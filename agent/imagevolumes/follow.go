//go:build linux

package imagevolumes

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
)

// followedFolder is the directory of a volume that contains one record file for each directory that [Job.Follow] updates.
const followedFolder = "followed"

// Follow updates an existing directory from the image, in the same way as the home: only unmodified files are replaced or removed. The
// caller must be root.
func (j Job) Follow(f Folders) error {
	switch err := j.follow(f); {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("the volume is too full for the image's files in %s: increase the volume's size", f.Path)
	case err != nil:
		return fmt.Errorf("cannot copy the image's files in %s to the volume: %w", f.Path, err)
	default:
		return nil
	}
}

func (j Job) follow(f Folders) error {
	root, err := os.Open(f.Volume)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // Nothing is written through this handle. Closing it releases the lock.
	// Ignore the error: some network file systems do not support locks.
	_ = syscall.Flock(int(root.Fd()), syscall.LOCK_EX)

	id := sha256.Sum256([]byte(f.Folder))
	file := filepath.Join(f.Volume, followedFolder, hex.EncodeToString(id[:16]))
	temporary := file + ".partial"
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.RemoveAll(temporary)); err != nil {
		return err
	}
	before := readRecord(file)
	if before == nil { // With an empty record, files from an interrupted first start are updated too.
		before = record{}
	}
	from, folder := j.inImage(f.Path), filepath.Join(f.Volume, f.Folder)
	mounts := slices.DeleteFunc(j.allInImage(j.Mounts.Others...), func(m string) bool { return within(from, m) || m == "/" })
	p, err := newPlan(from, folder, mounts, before)
	if err != nil {
		return err
	}
	if len(p.copy) > 0 {
		_, _ = fmt.Fprintf(j.Log, "copying %d files and directories (%s) from %s in the image\n", len(p.copy), formatMebibytes(p.bytes), f.Path)
	}
	if err := p.apply(folder, temporary); err != nil {
		return err
	}
	return p.after.write(file, temporary)
}
