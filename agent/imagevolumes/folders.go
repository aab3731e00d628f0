//go:build linux

package imagevolumes

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
)

func exists(file string) bool {
	_, err := os.Lstat(file)
	return !errors.Is(err, fs.ErrNotExist)
}

func makeParent(of string) error {
	return os.MkdirAll(filepath.Dir(of), 0o755) //nolint:gosec // Container runtimes use this mode for a mount point's parents.
}

// empty reports whether a directory is missing or empty.
func empty(dir string) bool {
	d, err := os.Open(dir) //nolint:gosec // A folder of the volume.
	if err != nil {
		return errors.Is(err, fs.ErrNotExist)
	}
	defer d.Close() //nolint:errcheck // Nothing is written through this handle.
	_, err = d.Readdirnames(1)
	return errors.Is(err, io.EOF)
}

// renameOver renames a folder. Unlike os.Rename it replaces an empty folder.
func renameOver(from, to string) error {
	if err := syscall.Rename(from, to); err != nil {
		return &os.LinkError{Op: "rename", Old: from, New: to, Err: err}
	}
	return nil
}
