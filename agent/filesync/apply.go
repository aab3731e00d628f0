//go:build linux

package filesync

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"
	"time"
)

func (r *round) putFolder(name string) error {
	if err := r.ensureFolder(name); err != nil {
		return err
	}
	r.note(name, recordEntry{Entry: Entry{Kind: Folder}})
	return nil
}

func (r *round) putLink(name, target string) error {
	e := Entry{Kind: Link, Sum: SumOfLink(target)}
	if err := r.ensureFolder(path.Dir(name)); err != nil {
		return err
	}
	if info := r.stat(name); !r.hasContent(name, info, e) {
		if err := os.Symlink(target, r.incoming); err != nil {
			return err
		}
		_ = os.Lchown(r.incoming, owner, owner) // Some network file systems reject every chown.
		if err := r.replace(name, info); err != nil {
			return err
		}
	}
	r.note(name, recordEntry{Entry: e})
	return nil
}

// replace moves the incoming file to name. If the existing file is unmodified since it was sent, the replacement is atomic.
func (r *round) replace(name string, info fs.FileInfo) error {
	if info != nil && (info.IsDir() || !r.hasContent(name, info, r.record.entries[name].Entry)) {
		if err := r.clear(name, info); err != nil {
			return err
		}
	}
	return os.Rename(r.incoming, r.path(name))
}

// putFile stores the incoming file's content at name, and reports whether it did so by moving the incoming file.
func (r *round) putFile(name string, e Entry, incoming *os.File, inPlace bool) (moved bool, err error) {
	if err := r.ensureFolder(path.Dir(name)); err != nil {
		return false, err
	}
	info, was := r.stat(name), r.record.entries[name].Entry
	regular := info != nil && info.Mode().IsRegular()
	mode, user, group := e.Mode, owner, owner
	if regular && was.Kind == File {
		mode, user, group = keptMode(info.Mode().Perm(), was, e), int(statOf(info).Uid), int(statOf(info).Gid)
	}
	switch {
	case r.hasContent(name, info, e):
		err = os.Chmod(r.path(name), mode)
	case regular && inPlace:
		err = errors.Join(r.writeInPlace(name, info, incoming), os.Chmod(r.path(name), mode))
	default:
		_ = incoming.Chown(user, group) // Some network file systems reject every chown.
		if err = incoming.Chmod(mode); err == nil {
			err = r.replace(name, info)
		}
		moved = err == nil
	}
	if err != nil {
		return moved, err
	}
	// Updating the modification time generates a write event for watchers that ignore renames. The explicit time is also more precise than
	// the kernel's, so any later write changes the stamp.
	_ = os.Chtimes(r.path(name), time.Time{}, time.Now())
	s := recordEntry{Entry: e}
	if info := r.stat(name); info != nil {
		s.stamp = stampOf(info)
	}
	r.note(name, s)
	return moved, nil
}

// keptMode returns the mode for an updated file. If a process in the environment has changed the mode, only the execute bits are updated.
func keptMode(has fs.FileMode, was, now Entry) fs.FileMode {
	switch {
	case has == was.Mode:
		return now.Mode
	case was.Executable() == now.Executable():
		return has
	case now.Executable():
		return has | has&0o444>>2
	default:
		return has &^ 0o111
	}
}

func (r *round) writeInPlace(name string, info fs.FileInfo, incoming *os.File) error {
	if info.Size() > 0 && !r.hasContent(name, info, r.record.entries[name].Entry) {
		changed, err := openRegular(r.path(name))
		if err != nil {
			return err
		}
		if err := errors.Join(overwrite(r.path(r.conflict(name)), changed, 0o644), changed.Close()); err != nil {
			return err
		}
	}
	if _, err := incoming.Seek(0, io.SeekStart); err != nil {
		return err
	}
	err := overwrite(r.path(name), incoming, 0o600)
	if errors.Is(err, syscall.ETXTBSY) { // A running binary is not writable, so replace the file. The service gets it on restart.
		err = errors.Join(os.Remove(r.path(name)), overwrite(r.path(name), incoming, 0o600))
	}
	return err
}

// remove deletes a previously sent path. A file that was modified on the volume is not deleted: it is renamed to a conflict name if
// `aside` is true, and is otherwise left in place.
func (r *round) remove(name string, aside bool) (err error) {
	was, known := r.record.entries[name]
	if !known {
		return nil
	}
	switch info := r.stat(name); {
	case info == nil:
	case info.IsDir():
		if was.Kind == Folder && syscall.Rmdir(r.path(name)) == nil {
			delete(r.folders, name)
		}
	case aside && was.Kind != Folder, r.hasContent(name, info, was.Entry):
		err = r.clear(name, info)
	}
	if err == nil {
		r.note(name, recordEntry{})
	}
	return err
}
