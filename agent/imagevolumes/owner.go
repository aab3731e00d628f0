//go:build linux

package imagevolumes

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// nextHome is the temporary directory that holds a home's files while its owner is changed.
const nextHome = ownFolder + "/next"

// othersWrite are the write permission bits for group and others. sshd rejects the keys in a home directory that has either bit.
const othersWrite = 0o022

// ownHome sets the owner and permissions of the home. If the home is mounted at a path of the image, the image's user becomes its owner,
// and other users lose write access. The default home is not part of any image, and stays writable by all, because the next image may have
// another user.
func (r *run) ownHome(fresh bool) error {
	home := r.at(homeFolder)
	info, err := os.Stat(home)
	switch atDefault := r.Home == "" && r.Account.Home != DefaultHome; {
	case err != nil, atDefault && !fresh:
		return err
	case atDefault:
		return os.Chmod(home, 0o777) //nolint:gosec // The next image may have another user.
	case os.Getuid() == 0:
		return r.ownHomeAsRoot(info, fresh)
	case int(statOf(info).Uid) != os.Getuid():
		if err := r.takeOver(); err != nil {
			return err
		}
	}
	_ = os.Chown(home, -1, os.Getgid()) // Ignore the error: the group gets no write access.
	return os.Chmod(home, info.Mode().Perm()&^othersWrite|0o700)
}

// ownHomeAsRoot copies the home's owner from the image's directory at the same path, because the entrypoint may switch to a user that is
// unknown here. If the image does not indicate an owner, a world-writable home stays world-writable.
func (r *run) ownHomeAsRoot(home fs.FileInfo, fresh bool) error {
	dir := r.at(homeFolder)
	if !fresh && (statOf(home).Uid != 0 || home.Mode()&othersWrite == 0) {
		return nil
	}
	original, err := os.Stat(r.inImage(r.home()))
	ofAccount := r.home() == r.Account.Home
	switch {
	case err == nil && (fresh || ofAccount || statOf(original).Uid != 0):
		if err := copyMetadata(dir, original); err != nil || original.Mode()&fs.ModeSticky != 0 {
			return err
		}
		return os.Chmod(dir, original.Mode()&^othersWrite)
	case ofAccount:
		return os.Chmod(dir, 0o755) //nolint:gosec // Docker's mode for a new volume.
	default:
		return nil
	}
}

// takeOver changes the owner of a home that the kubelet created as root. Only root can chown, so the files are moved into a directory that
// the user owns, which then replaces the home. If any file cannot be moved, all are moved back.
func (r *run) takeOver() error {
	home, next := r.at(homeFolder), r.at(nextHome)
	if err := os.Mkdir(next, 0o700); err != nil {
		return err
	}
	err := moveAll(home, next)
	if err == nil {
		err = renameOver(next, home)
	}
	if err != nil {
		return errors.Join(err, r.undoTakeOver())
	}
	return nil
}

// undoTakeOver puts back the files of a takeOver that failed or was interrupted.
func (r *run) undoTakeOver() error {
	next := r.at(nextHome)
	if !exists(next) {
		return nil
	}
	if err := moveAll(next, r.at(homeFolder)); err != nil {
		return err
	}
	return os.Remove(next)
}

// moveAll moves a folder's content into another folder, and replaces nothing there.
func moveAll(from, to string) error {
	entries, err := os.ReadDir(from)
	if err != nil {
		return err
	}
	for _, e := range entries {
		target := filepath.Join(to, e.Name())
		if exists(target) {
			return &fs.PathError{Op: "move", Path: target, Err: fs.ErrExist}
		}
		if err := os.Rename(filepath.Join(from, e.Name()), target); err != nil {
			return err
		}
	}
	return nil
}

// HandOver changes the owner of all files in a volume's home that belong to the home's current owner, for example after the runtime's user
// has changed. The caller must be root. The home directory is changed last, so that the next start completes an interrupted attempt.
func HandOver(volume string, uid, gid int) error {
	home := filepath.Join(volume, homeFolder)
	top, err := os.Lstat(home)
	if errors.Is(err, fs.ErrNotExist) || err == nil && int(statOf(top).Uid) == uid {
		return nil
	}
	err = filepath.Walk(home, func(file string, info fs.FileInfo, err error) error {
		if err != nil || file == home || statOf(info).Uid != statOf(top).Uid {
			return err
		}
		return os.Lchown(file, uid, gid) //nolint:gosec // No container runs yet that could replace a path with a symlink.
	})
	if err != nil {
		return err
	}
	return os.Lchown(home, uid, gid)
}
