package rootfs

import (
	"errors"
	"fmt"
	"os"
	"path"

	"golang.org/x/sys/unix"

	"github.com/steading-dev/steading/providers/engine"
)

// Overlay mounts lower at dir/merged. Changes go to dir/upper.
func Overlay(lower, dir string) error {
	upper, work, merged := dir+"/upper", dir+"/work", dir+"/merged"
	if err := errors.Join(MakeFolders(upper), MakeFolders(work), MakeFolders(merged)); err != nil {
		return err
	}
	if err := unix.Mount("overlay", merged, "overlay", unix.MS_NODEV, "lowerdir="+lower+",upperdir="+upper+",workdir="+work); err != nil {
		return fmt.Errorf("cannot mount an overlay: %w", err)
	}
	return unix.Mount("", merged, "", unix.MS_PRIVATE, "")
}

// Unmount detaches all mounts at and below dir/merged. Once it succeeds, deleting dir cannot delete files in a bind mount.
func Unmount(dir string) error {
	_ = unix.Unmount(dir+"/merged", unix.MNT_DETACH) // Ignore the error: if the mount remains, Rmdir fails below.
	if err := unix.Rmdir(dir + "/merged"); err != nil && !errors.Is(err, unix.ENOENT) {
		return fmt.Errorf("cannot unmount %s/merged: %w", dir, err)
	}
	return nil
}

// Detached returns a detached, non-recursive bind mount of source.
func Detached(source string) (*os.File, error) {
	fd, err := unix.OpenTree(unix.AT_FDCWD, source, unix.OPEN_TREE_CLONE|unix.OPEN_TREE_CLOEXEC)
	if err != nil {
		return nil, fmt.Errorf("cannot mount %q: %w", source, err)
	}
	return os.NewFile(uintptr(fd), source), nil
}

// Bind mounts a file or folder of the host below root.
func Bind(root string, b engine.Bind) error {
	source, err := Detached(b.Source)
	if err != nil {
		return err
	}
	defer source.Close() //nolint:errcheck // Nothing is written through this handle.
	return Within(root, func() error { return Attach(source, b.Target, b.ReadOnly) })
}

// Attach attaches a detached mount at target, which it creates if necessary.
func Attach(source *os.File, target string, readOnly bool) error {
	err := makeMountPoint(source, target)
	if err == nil {
		err = unix.MoveMount(int(source.Fd()), "", unix.AT_FDCWD, target, unix.MOVE_MOUNT_F_EMPTY_PATH|unix.MOVE_MOUNT_T_SYMLINKS)
	}
	if err == nil { // Make it private, or mounts below it propagate to the source.
		err = unix.Mount("", target, "", unix.MS_PRIVATE, "")
	}
	if err == nil && readOnly {
		err = unix.Mount("", target, "", unix.MS_REMOUNT|unix.MS_BIND|unix.MS_RDONLY|unix.MS_NOSUID|unix.MS_NODEV, "")
	}
	if err != nil {
		return fmt.Errorf("cannot mount at %q: %w", target, err)
	}
	return nil
}

func makeMountPoint(source *os.File, target string) error {
	if existing, err := os.Stat(target); err == nil {
		if root, err := os.Stat("/"); err != nil || os.SameFile(root, existing) {
			return errors.Join(errors.New("the target is the root directory"), err)
		}
		return nil
	}
	info, err := source.Stat()
	if err != nil {
		return err
	}
	if info.IsDir() {
		return MakeFolders(target)
	}
	_ = os.Remove(target) // Remove a dangling symlink, which images often have for resolv.conf.
	return errors.Join(MakeFolders(path.Dir(target)), os.WriteFile(target, nil, 0o600))
}
