package rootfs

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"

	"github.com/steading-dev/steading/providers/engine"
)

// Open opens a regular file below root.
func Open(root, name string) (f engine.File, content *os.File, err error) {
	err = Within(root, func() error {
		f, content, err = OpenRegular(name)
		return err
	})
	return f, content, err
}

// OpenRegular opens a regular file, and rejects directories, devices and pipes.
func OpenRegular(name string) (engine.File, *os.File, error) {
	irregular := fmt.Errorf("%w: %q is not a regular file", engine.ErrInvalid, name)
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return engine.File{}, nil, irregular
	}
	content, err := os.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK|syscall.O_NOCTTY, 0) //nolint:gosec // The caller is confined.
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) {
		return engine.File{}, nil, fmt.Errorf("%q: %w", name, engine.ErrNotFound)
	}
	if err != nil {
		return engine.File{}, nil, err
	}
	info, err := content.Stat() // Check again: the file may have been replaced.
	if err != nil || !info.Mode().IsRegular() {
		return engine.File{}, nil, errors.Join(irregular, err, content.Close())
	}
	return engine.File{Path: name, Size: info.Size(), UID: int(stat(info).Uid), GID: int(stat(info).Gid), Mode: info.Mode().Perm()}, content, nil
}

func stat(info fs.FileInfo) *syscall.Stat_t {
	return info.Sys().(*syscall.Stat_t) //nolint:forcetypeassert // Sys always returns this type on Linux.
}

// Write replaces a file below root once all its content has arrived, or creates a directory.
func Write(root string, f engine.File, content io.Reader) error {
	name := path.Join("/", f.Path)
	return Within(root, func() error {
		if f.Mode.IsDir() {
			if err := MakeFolders(name); err != nil {
				return err
			}
			return errors.Join(os.Chown(name, f.UID, f.GID), os.Chmod(name, f.Mode))
		}
		if err := MakeFolders(path.Dir(name)); err != nil {
			return err
		}
		partial, err := os.CreateTemp(path.Dir(name), ".copy-")
		if err != nil {
			return err
		}
		defer os.Remove(partial.Name()) //nolint:errcheck // On success, the file has already been renamed.
		n, err := io.Copy(partial, io.LimitReader(content, f.Size+1))
		if err == nil && n != f.Size {
			err = fmt.Errorf("%w: the content of %q does not have %d bytes", engine.ErrInvalid, name, f.Size)
		}
		if err := errors.Join(err, partial.Chown(f.UID, f.GID), partial.Chmod(f.Mode), partial.Sync(), partial.Close()); err != nil {
			return err
		}
		if err := syscall.Rename(partial.Name(), name); err != nil {
			return fmt.Errorf("cannot replace %q: %w", name, err)
		}
		return nil
	})
}

// MakeFolders creates a directory and its parents, accessible to any user.
func MakeFolders(name string) error {
	return os.MkdirAll(name, 0o755) //nolint:gosec // Workloads run as any user.
}
