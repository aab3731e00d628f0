package filecopy

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"time"

	"github.com/pkg/sftp"

	"github.com/steading-dev/steading/agent/filestream"
	"github.com/steading-dev/steading/kubectl/cli/filename"
)

// A Side is [Local] or [Remote]. Its exported methods are those of [sftp.Client].
type Side interface {
	Join(elem ...string) string
	Stat(name string) (fs.FileInfo, error)
	Lstat(name string) (fs.FileInfo, error)
	ReadDir(name string) ([]fs.FileInfo, error)
	ReadLink(name string) (string, error)
	Mkdir(name string) error
	Symlink(target, name string) error
	Chmod(name string, mode fs.FileMode) error
	Chtimes(name string, accessed, modified time.Time) error
	PosixRename(from, to string) error
	Remove(name string) error

	split(name string) (dir, base string)
	// isValidName reports whether a name received from the other side is valid as a single directory entry on this side.
	isValidName(base string) bool
	// expand returns the files that a source on the command line names.
	expand(source string) ([]string, error)
	open(name string) (io.ReadCloser, error)
	// permissions returns the mode to set on a copy of the file.
	permissions(name string, info fs.FileInfo) fs.FileMode
	// create opens a file for writing. With os.O_EXCL, only its owner can read it.
	create(name string, flags int) (io.WriteCloser, error)
}

// Remote is the file system of an environment.
type Remote struct {
	*sftp.Client
	// OpenStream connects to a subsystem of [filestream]. If it is nil or fails, each file is copied over SFTP.
	OpenStream func(subsystem string) (filestream.Stream, error)
}

func (Remote) split(name string) (dir, base string) { return path.Split(name) }

func (Remote) isValidName(base string) bool {
	return base != "." && base != ".." && base != "/" && path.Base(base) == base
}

func (Remote) expand(source string) ([]string, error) { return []string{source}, nil }

func (r Remote) open(name string) (io.ReadCloser, error) { return r.Open(name) }

func (Remote) permissions(_ string, info fs.FileInfo) fs.FileMode { return info.Mode().Perm() }

func (r Remote) create(name string, flags int) (io.WriteCloser, error) {
	f, err := r.OpenFile(name, os.O_WRONLY|flags)
	if err == nil && flags&os.O_EXCL != 0 {
		_ = f.Chmod(0o600) // Ignore the error: setting the final mode fails too, and reports it.
	}
	return f, err
}

// Local is the file system of the local machine.
type Local struct {
	// System is the local operating system, as in runtime.GOOS.
	System string
}

// Join joins the parts of a path.
func (Local) Join(elem ...string) string { return filepath.Join(elem...) }

// Stat returns information about a file, and follows symlinks.
func (Local) Stat(name string) (fs.FileInfo, error) { return os.Stat(name) }

// Lstat returns information about a file, without following symlinks.
func (Local) Lstat(name string) (fs.FileInfo, error) { return os.Lstat(name) }

// ReadDir lists a folder.
func (Local) ReadDir(name string) ([]fs.FileInfo, error) {
	dir, err := os.Open(name) //nolint:gosec // The user chooses the path.
	if err != nil {
		return nil, err
	}
	entries, err := dir.Readdir(0)
	return entries, errors.Join(err, dir.Close())
}

// ReadLink returns a link's target, with slashes.
func (Local) ReadLink(name string) (string, error) {
	target, err := os.Readlink(name)
	return filepath.ToSlash(target), err
}

// Mkdir creates a directory.
func (Local) Mkdir(name string) error { return os.Mkdir(name, 0o700) }

// Symlink creates a symlink.
func (Local) Symlink(target, name string) error { return os.Symlink(target, name) }

// Chmod sets permissions.
func (Local) Chmod(name string, mode fs.FileMode) error { return os.Chmod(name, mode) }

// Chtimes sets the access and modification times.
func (Local) Chtimes(name string, accessed, modified time.Time) error {
	return os.Chtimes(name, accessed, modified)
}

// PosixRename renames a file, and replaces the destination if it exists, even if the destination is read-only.
func (Local) PosixRename(from, to string) error {
	err := os.Rename(from, to)
	if !errors.Is(err, fs.ErrPermission) {
		return err
	}
	// Windows and its network shares do not replace a read-only file.
	old, failure := os.Lstat(to)
	if failure != nil || !old.Mode().IsRegular() || old.Mode()&0o200 != 0 || os.Chmod(to, old.Mode()|0o200) != nil {
		return err
	}
	err = os.Rename(from, to)
	if err != nil {
		_ = os.Chmod(to, old.Mode()) // Ignore the error: the caller reports that of the rename.
	}
	return err
}

// Remove removes a file.
func (Local) Remove(name string) error { return os.Remove(name) }

func (Local) split(name string) (dir, base string) { return filepath.Split(name) }

func (l Local) isValidName(base string) bool {
	return filename.Valid(l.System, base) && filepath.IsLocal(base) && filepath.Base(base) == base
}

// expand expands * and ? on Windows, whose shells leave that to the command. No file name there contains these characters.
func (l Local) expand(source string) ([]string, error) {
	if l.System != "windows" || !strings.ContainsAny(source[len(filepath.VolumeName(source)):], "*?") {
		return []string{source}, nil
	}
	matches, err := filepath.Glob(strings.ReplaceAll(source, "[", "[[]"))
	if err != nil || len(matches) == 0 {
		return nil, fmt.Errorf("no file matches %s", source)
	}
	return matches, nil
}

func (Local) open(name string) (io.ReadCloser, error) { return os.Open(name) } //nolint:gosec // The user chooses the path.

func (Local) create(name string, flags int) (io.WriteCloser, error) {
	return os.OpenFile(name, os.O_WRONLY|flags, 0o600) //nolint:gosec // The user chooses the path.
}
