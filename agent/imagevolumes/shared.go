//go:build linux

package imagevolumes

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"github.com/steading-dev/steading/agent/flush"
	"github.com/steading-dev/steading/internal/diskspace"
)

// RuntimeGroup is the fsGroup of the runtime's pod.
const RuntimeGroup = 65532

// Unmounted returns the image's VOLUMEs that are not among the kept paths.
func (j Job) Unmounted(kept []string) []string {
	kept = j.allInImage(kept...)
	return slices.DeleteFunc(slices.Clone(j.Mounts.Passing), func(p string) bool { return slices.Contains(kept, j.inImage(p)) })
}

// Fill copies the image's files, owner and permissions to an empty directory, as Docker does for a volume. The caller must be root.
//
// Other services may have the directory mounted, or fill it concurrently. It is therefore filled in place and under a lock, and a marker
// file next to it distinguishes an interrupted copy from a service's data.
func (j Job) Fill(f Folders) error {
	switch err := j.fillLocked(f); {
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("the volume is too full for the image's files in %s: increase the volume's size", f.Path)
	case err != nil:
		return fmt.Errorf("cannot populate the volume at %s from the image: %w", f.Path, err)
	default:
		return nil
	}
}

func (j Job) fillLocked(f Folders) error {
	root, err := os.Open(f.Volume)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // Nothing is written through this handle. Closing it releases the lock.
	// Ignore the error: some network file systems do not support locks.
	_ = syscall.Flock(int(root.Fd()), syscall.LOCK_EX)
	// Give the volume's root this group and mode. Otherwise the kubelet changes the permissions of all files on the volume when the
	// runtime's pod mounts it.
	if info, err := root.Stat(); err == nil && root.Chown(-1, RuntimeGroup) == nil {
		_ = root.Chmod(info.Mode() | 0o770 | fs.ModeSetgid)
	}
	folder := filepath.Join(f.Volume, f.Folder)
	note := filepath.Join(filepath.Dir(folder), ".filling-"+url.PathEscape(filepath.Base(folder)))
	if !exists(folder) {
		// Make the directory writable for any user that the service may have, in case the image has no directory to copy the permissions
		// from.
		err := errors.Join(makeParent(folder), os.Mkdir(folder, 0o700), os.Chmod(folder, 0o777)) //nolint:gosec // See above.
		if err != nil {
			return err
		}
		_ = os.Chown(folder, -1, os.Getgid())
	}
	from := j.inImage(f.Path)
	original, err := os.Stat(from)
	if f.Path == "" || err != nil || !original.IsDir() || !empty(folder) && !holdsText(note, f.Path) {
		return nil // There is nothing to copy.
	}
	mounts := slices.DeleteFunc(j.allInImage(j.Mounts.Others...), func(m string) bool { return within(from, m) || m == "/" })
	// The plan omits the files that an interrupted copy has already written.
	p, err := newPlan(from, folder, mounts, nil)
	if err != nil {
		return err
	}
	if len(p.copy) == 0 {
		// A directory that is empty in the image stays empty, so each start gets here. That must also work on a volume that rejects writes.
		if err := errors.Join(copyMetadata(folder, original), os.RemoveAll(note), os.RemoveAll(note+".file")); !diskspace.RejectsWrites(err) {
			return err
		}
		return nil
	}
	_, _ = fmt.Fprintf(j.Log, "copying %d files and directories (%s) from %s in the image\n", len(p.copy), formatMebibytes(p.bytes), f.Path)
	if err := errors.Join(os.WriteFile(note, []byte(f.Path), 0o600), os.RemoveAll(note+".file")); err != nil {
		return err
	}
	// Without the note, a copy that a power failure has interrupted would count as complete.
	if err := flush.Files(note, filepath.Dir(note)); err != nil {
		return err
	}
	if err := errors.Join(p.apply(folder, note+".file"), copyMetadata(folder, original)); err != nil {
		return err
	}
	return os.Remove(note)
}

func holdsText(file, text string) bool {
	content, err := os.ReadFile(file) //nolint:gosec // The agent chooses this path.
	return err == nil && string(content) == text
}
