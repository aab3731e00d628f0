package filesync

import (
	"crypto/sha256"
	"hash"
	"io"
	"io/fs"
	"os"
	"strings"
	"syscall"
)

const (
	// Command is the agent's command that runs [Serve].
	Command = "sync"
	// Mount is the volume's mount path in the pod.
	Mount = "/.steading/volume"
	// MaxFiles is how many files, folders and links a project may have. The record has to fit into the pod's memory.
	MaxFiles = 200_000
	// ConflictSuffix marks a conflict copy. If a file changed both locally and on the volume, the volume's version is kept next to the sent
	// file, with this suffix appended to its name.
	ConflictSuffix = ".steading-conflict"
)

// A Kind is the file type of a path.
type Kind byte

// Kinds of entries. Sockets, pipes and devices are never sent.
const (
	File Kind = iota + 1
	Folder
	Link
)

// KindOf returns the Kind of a file mode, or zero for file types that cannot be sent.
func KindOf(mode fs.FileMode) Kind {
	switch mode.Type() {
	case 0:
		return File
	case fs.ModeDir:
		return Folder
	case fs.ModeSymlink:
		return Link
	default:
		return 0
	}
}

// ModeOf returns the mode that a file gets on the volume. Files are world-writable, except in read-only mounts. Files with the extension
// .cnf are not world-writable either, because MySQL would ignore such a configuration file.
func ModeOf(name string, original fs.FileMode, readOnly bool) fs.FileMode {
	mode := fs.FileMode(0o666)
	if readOnly || strings.HasSuffix(name, ".cnf") {
		mode = 0o644
	}
	if original&0o100 != 0 {
		mode |= 0o111
	}
	return mode
}

// List returns a directory's entries, unsorted. It looks up each name relative to the open directory, which is faster than using full
// paths.
func List(folder string) ([]fs.FileInfo, error) {
	f, err := os.OpenFile(folder, os.O_RDONLY|syscall.O_NONBLOCK, 0) //nolint:gosec // A folder of the project.
	if err != nil {
		return nil, err
	}
	defer f.Close() //nolint:errcheck // Nothing is written through this handle.
	return f.Readdir(0)
}

// A Sum is a hash of a file's content, or of a link's target. It is zero for a directory.
type Sum [16]byte

// SumOf reads all of content and returns its Sum.
func SumOf(content io.Reader) (Sum, error) {
	h := sha256.New()
	_, err := io.Copy(h, content)
	return sumOf(h), err
}

// SumOfLink returns the Sum of a link's target.
func SumOfLink(target string) Sum {
	sum := sha256.Sum256([]byte(target))
	return Sum(sum[:])
}

func sumOf(h hash.Hash) Sum { return Sum(h.Sum(nil)) }

// An Entry describes a file, a folder or a link. Only a file has a mode and a size.
type Entry struct {
	Kind Kind
	Mode fs.FileMode
	Size int64
	Sum  Sum
}

// SameContent reports whether two entries have the same kind and content, ignoring the mode.
func (e Entry) SameContent(other Entry) bool { return e.Kind == other.Kind && e.Sum == other.Sum }

// Executable reports whether the file's owner may run it.
func (e Entry) Executable() bool { return e.Mode&0o100 != 0 }

// Adopted reports whether a recorded file was fetched from the volume and has not been sent since. The mode of such an entry holds only the
// execute bit.
func (e Entry) Adopted() bool { return e.Kind == File && e.Mode&0o400 == 0 }

// A MountPoint is a path on the synced volume that a container mounts, or on which another mount is placed. It must exist before the
// container starts.
type MountPoint struct {
	Path string
	// File selects how a missing path is created: as an empty file if true, and otherwise as a directory.
	File bool
}

// A Change is a path that a process in the environment has created, modified or removed.
type Change struct {
	Path string
	// Entry is zero for a path that was removed. Its Sum is never set.
	Entry
}

// A Commit is the outcome of a round.
type Commit struct {
	// Revisions maps each [MountPoint] to a value that changes whenever a round changes anything at or below it. The revision of a first copy is
	// empty.
	Revisions map[string]string
	// Conflicts are the new names of the files that were renamed because of a conflict.
	Conflicts []string
}

// Within reports whether name is equal to or below folder. The empty folder contains all paths.
func Within(name, folder string) bool {
	return folder == "" || strings.HasPrefix(name, folder) && (len(name) == len(folder) || name[len(folder)] == '/')
}

// validPath is like [fs.ValidPath], but does not require valid UTF-8.
func validPath(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || part == "." || part == ".." {
			return false
		}
	}
	return !strings.Contains(name, "\x00")
}
