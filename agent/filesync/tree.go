//go:build linux

package filesync

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"strconv"
	"syscall"
)

func (r *round) path(name string) string { return r.data + "/" + name }

// stat returns the file info of a path, without following a symlink. It returns nil if the path is missing, or if one of its parents is a
// symlink.
func (r *round) stat(name string) fs.FileInfo {
	if !r.isFolder(path.Dir(name)) {
		return nil
	}
	info, err := os.Lstat(r.path(name))
	if err != nil {
		return nil
	}
	return info
}

func (r *round) isFolder(name string) bool {
	if r.folders[name] {
		return true
	}
	if info := r.stat(name); info != nil && info.IsDir() {
		r.folders[name] = true
	}
	return r.folders[name]
}

// ensureFolder creates a directory and its parents. Conflicting files are renamed.
func (r *round) ensureFolder(name string) error {
	if r.isFolder(name) {
		return nil
	}
	if err := r.ensureFolder(path.Dir(name)); err != nil {
		return err
	}
	if err := r.clear(name, r.stat(name)); err != nil {
		return err
	}
	r.folders[name] = true
	if err := r.makeFolder(r.path(name)); !errors.Is(err, fs.ErrExist) { // Another process may create it first.
		return err
	}
	return nil
}

func (r *round) makeFolder(folder string) error {
	if err := os.Mkdir(folder, 0o700); err != nil {
		return err
	}
	_ = os.Lchown(folder, owner, owner) // Some network file systems reject every chown.
	return os.Chmod(folder, r.folderMode)
}

// clear frees a path. It deletes a file that is unmodified since it was sent, or an empty directory, and renames anything else to a
// conflict name.
func (r *round) clear(name string, info fs.FileInfo) error {
	switch {
	case info == nil:
		return nil
	case info.IsDir() && syscall.Rmdir(r.path(name)) == nil:
		delete(r.folders, name)
		return nil
	case !info.IsDir() && r.hasContent(name, info, r.record.entries[name].Entry):
		return os.Remove(r.path(name))
	case info.IsDir():
		r.folders = map[string]bool{".": true}
	}
	return os.Rename(r.path(name), r.path(r.conflict(name)))
}

// conflict returns an unused conflict name next to a path, and adds it to the round's conflicts.
func (r *round) conflict(name string) string {
	dir, base := path.Split(name)
	first := dir + base[:min(len(base), 200)] + ConflictSuffix
	free := first
	for n := 2; r.stat(free) != nil; n++ {
		free = first + "-" + strconv.Itoa(n)
	}
	r.conflicts = append(r.conflicts, free)
	return free
}

// hasContent reports whether a path has the content of an entry. It does not rely on timestamps, because a false match would lose the file.
func (r *round) hasContent(name string, info fs.FileInfo, e Entry) bool {
	switch {
	case info == nil || e.Kind == 0 || KindOf(info.Mode()) != e.Kind:
		return false
	case e.Kind == Folder:
		return true
	case e.Kind == Link:
		target, err := os.Readlink(r.path(name))
		return err == nil && SumOfLink(target) == e.Sum
	case info.Size() != e.Size:
		return false
	}
	f, err := openRegular(r.path(name))
	if err != nil {
		return false
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	sum, err := SumOf(f)
	return err == nil && sum == e.Sum
}

// openRegular opens a file without following a symlink or blocking, in case another process has just replaced the file.
func openRegular(file string) (*os.File, error) {
	return os.OpenFile(file, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0) //nolint:gosec // A file of the volume.
}

// overwrite replaces the content of a file in place. It writes before it truncates, so that a reader never finds the file empty.
func overwrite(file string, from io.Reader, mode fs.FileMode) error {
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|syscall.O_NOFOLLOW, mode) //nolint:gosec // A file of the volume.
	if err != nil {
		return err
	}
	size, err := io.Copy(f, from)
	if err == nil {
		err = f.Truncate(size)
	}
	return errors.Join(err, f.Close())
}

func entryOf(info fs.FileInfo) Entry {
	if kind := KindOf(info.Mode()); kind != File {
		return Entry{Kind: kind}
	}
	return Entry{Kind: File, Mode: info.Mode().Perm(), Size: info.Size()}
}
