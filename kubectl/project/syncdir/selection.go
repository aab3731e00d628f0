package syncdir

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
)

// ErrTooMany means that a folder has more than [Selection.Max] files and folders.
var ErrTooMany = errors.New("the directory has too many files")

// A Selection describes a file or directory that is uploaded once, in the Secret or in an image layer. Its files are chosen by the same
// scan as for file sync, so all upload methods exclude the same files.
type Selection struct {
	Local string
	// Without lists the paths to exclude, relative to Local and with forward slashes.
	Without []string
	// WithIgnored also includes the files that git ignores, except for credential files such as private keys. It is implied for a directory
	// whose entire content git ignores.
	WithIgnored bool
	// ForImage includes the files for which [IsCredential] is true only if git tracks them.
	ForImage bool
	// Max is the maximum number of files and directories. Zero means no limit.
	Max int
}

// Selected is a file, directory or symlink of a [Selection].
type Selected struct {
	// Local is the local path. Name is the path relative to the selection, with forward slashes, and is empty for the selection itself.
	Local, Name string
	Kind        filesync.Kind
	Executable  bool
	// Target is the target of a symlink.
	Target string
}

// selectionRoot is the placeholder that a selection uses instead of a volume path.
const selectionRoot = "selection"

// List returns the files in the order of [filepath.WalkDir], and the names of the excluded key files. It fails if a required git query
// fails, or a directory cannot be read.
func (s Selection) List(ctx context.Context) (files []Selected, keys []string, _ error) {
	f, err := s.folder(ctx)
	if err != nil {
		return nil, nil, err
	}
	t, err := f.Scan(ctx)
	if err != nil {
		return nil, nil, err
	}
	if unread := t.Left[Unreadable]; len(unread) > 0 {
		return nil, nil, fmt.Errorf("the directory %s cannot be read", filepath.Join(s.Local, unread[0]))
	}
	for name, found := range t.files {
		one := Selected{Local: found.local, Name: strings.TrimPrefix(name[len(selectionRoot):], "/"), Kind: found.Kind, Executable: found.Executable()}
		if found.Kind == filesync.Link {
			one.Target, err = found.target()
		}
		if err != nil {
			return nil, nil, err
		}
		files = append(files, one)
	}
	slices.SortFunc(files, func(a, b Selected) int { return slices.Compare(strings.Split(a.Name, "/"), strings.Split(b.Name, "/")) })
	return files, t.Left[Key], nil
}

func (s Selection) folder(ctx context.Context) (*Folder, error) {
	local, err := filepath.EvalSymlinks(s.Local)
	if err != nil {
		return nil, err
	}
	info, err := os.Stat(local)
	if err != nil {
		return nil, err
	}
	s.WithIgnored = s.WithIgnored || !info.IsDir()
	if !s.WithIgnored {
		s.WithIgnored, err = IgnoresAll(ctx, local)
	}
	source := Source{Local: local, To: selectionRoot, Named: true}
	for _, name := range s.Without {
		source.Hidden = append(source.Hidden, path.Join(selectionRoot, name))
	}
	plan := &Plan{Root: RootOf(local), Dir: local, Sources: []Source{source}}
	return &Folder{Plan: plan, modesFromGit: runtime.GOOS == "windows", selection: &s}, err
}

// IgnoresAll reports whether git ignores a directory, or every file that could be in it.
func IgnoresAll(ctx context.Context, dir string) (bool, error) {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return false, err
	}
	ignored, err := (&Plan{Root: RootOf(dir)}).wouldIgnore(ctx, []string{filepath.Join(dir, "any-file")})
	return len(ignored) > 0, err
}

// RootOf returns the nearest directory at or above dir that contains .git. If there is none, it returns dir, or the parent of a
// .devcontainer directory. A home directory that is itself a git repository does not count.
func RootOf(dir string) string {
	home, _ := os.UserHomeDir()
	for at := dir; at != home && at != filepath.Dir(at); at = filepath.Dir(at) {
		if isRepository(at) {
			return at
		}
	}
	if filepath.Base(dir) == ".devcontainer" {
		return filepath.Dir(dir)
	}
	return dir
}
