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
	// Mount is where the pod has the volume.
	Mount = "/.steading/volume"
	// MaxFiles is how many files, folders and links a project may have. The record has to fit into the pod's memory.
	MaxFiles = 200_000
	// ConflictSuffix is added to the name of a file that had changed on both sides, and is kept beside the one that was sent.
	ConflictSuffix = ".steading-conflict"
)

// A Kind is what a path is.
type Kind byte

// Kinds of entries. Sockets, pipes and devices are never sent.
const (
	File Kind = iota + 1
	Folder
	Link
)

// KindOf returns zero for what cannot be sent.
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

// List returns what a folder has, in no order. It looks the names up in the open folder, which is faster than by their whole paths.
func List(folder string) ([]fs.FileInfo, error) {
	f, err := os.OpenFile(folder, os.O_RDONLY|syscall.O_NONBLOCK, 0) //nolint:gosec // A folder of the project.
	if err != nil {
		return nil, err
	}
	defer f.Close() //nolint:errcheck // Only read.
	return f.Readdir(0)
}

// A Sum identifies a file's content, or a link's target. A folder's is zero.
type Sum [16]byte

// SumOf reads the content to its end.
func SumOf(content io.Reader) (Sum, error) {
	h := sha256.New()
	_, err := io.Copy(h, content)
	return sumOf(h), err
}

// SumOfLink identifies a link's target.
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

// SameContent ignores the mode.
func (e Entry) SameContent(other Entry) bool { return e.Kind == other.Kind && e.Sum == other.Sum }

// Executable reports whether the file's owner may run it.
func (e Entry) Executable() bool { return e.Mode&0o100 != 0 }

// Adopted reports whether a record's file was fetched from the volume, and not sent since. Its mode only says whether it can be run.
func (e Entry) Adopted() bool { return e.Kind == File && e.Mode&0o400 == 0 }

// A Place is a path that is mounted, or that another mount lies on. It has to exist before a container starts.
type Place struct {
	Path string
	// File makes it an empty file if it is missing. Otherwise it becomes a folder.
	File bool
}

// A Change is a path that a program in the environment has made, changed or removed.
type Change struct {
	Path string
	// Entry is zero for a path that was removed. It has no sum.
	Entry
}

// A Commit is the outcome of a round.
type Commit struct {
	// Revisions change whenever a round changes something at or below a place. That of a first copy is empty.
	Revisions map[string]string
	// Conflicts are the new names of what was kept aside.
	Conflicts []string
}

// Within reports whether a path is a folder or below it. The empty folder has all paths.
func Within(name, folder string) bool {
	return folder == "" || strings.HasPrefix(name, folder) && (len(name) == len(folder) || name[len(folder)] == '/')
}

// validPath takes any bytes, unlike [fs.ValidPath].
func validPath(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		if part == "" || part == "." || part == ".." {
			return false
		}
	}
	return !strings.Contains(name, "\x00")
}
