//go:build linux

package imagevolumes

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/steading-dev/steading/internal/diskspace"
)

// followedFolder is the directory of a volume that contains one record file for each directory that [Job.Follow] updates.
const followedFolder = "followed"

// An OutdatedError means that a directory has some or all of its earlier files, because its volume rejects writes. It must not prevent a
// start, or the user could not enter the container to delete files.
type OutdatedError struct {
	// Path is the directory in the container.
	Path string
}

func (e OutdatedError) Error() string {
	return "the files in " + e.Path + " are not up to date, because their volume was full or read-only at the start"
}

func (f Folders) recordFile() string {
	id := sha256.Sum256([]byte(f.Folder))
	return filepath.Join(f.Volume, followedFolder, hex.EncodeToString(id[:16]))
}

// Follow updates an existing directory from the image, in the same way as the home: only unmodified files are replaced or removed. The
// caller must be root.
//
// If the volume rejects writes and the directory has been filled before, Follow returns an [OutdatedError].
func (j Job) Follow(f Folders) error {
	switch err := j.follow(f); {
	case diskspace.RejectsWrites(err) && exists(f.recordFile()):
		return OutdatedError{Path: f.Path}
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

	before := readRecord(f.recordFile())
	recorded := before != nil
	if !recorded { // With an empty record, files from an interrupted first start are updated too.
		before = record{}
	}
	from, folder := j.inImage(f.Path), filepath.Join(f.Volume, f.Folder)
	mounts := slices.DeleteFunc(j.allInImage(j.Mounts.Others...), func(m string) bool { return within(from, m) || m == "/" })
	p, err := newPlan(from, folder, mounts, before)
	if err != nil || recorded && maps.Equal(before, p.after) {
		return err
	}
	if len(p.copy) > 0 {
		_, _ = fmt.Fprintf(j.Log, "copying %d files and directories (%s) from %s in the image\n", len(p.copy), formatMebibytes(p.bytes), f.Path)
	}
	err = p.applyAndRecord(f.recordFile())
	if recorded && diskspace.RejectsWrites(err) && maps.EqualFunc(before, p.after, sameContent) {
		return nil // Only the stamps differ, as in a rebuilt image, so the earlier record is still correct.
	}
	return err
}

func sameContent(a, b entry) bool { return a.Sum == b.Sum && a.Theirs == b.Theirs }

// applyAndRecord applies the plan, and then replaces the record file.
func (p *plan) applyAndRecord(file string) error {
	temporary := file + ".partial"
	if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o700), os.RemoveAll(temporary)); err != nil {
		return err
	}
	defer os.RemoveAll(temporary) //nolint:errcheck // On error, the next start removes the partial file.
	if err := p.apply(p.to, temporary); err != nil {
		return err
	}
	return p.after.write(file, temporary)
}
