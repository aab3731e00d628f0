package folder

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
var ErrTooMany = errors.New("it has too many files")

// A Selection is a file or folder that travels once, in the Secret or in a layer of an image. The scan of the sync chooses its files,
// so what stays at home for one way stays there for all.
type Selection struct {
	Local string
	// Without are paths below Local, with slashes.
	Without []string
	// WithIgnored also takes what git ignores, except for keys. A folder of which git ignores everything is always taken so.
	WithIgnored bool
	// WithoutEnv takes each file .env for a key.
	WithoutEnv bool
	// Max bounds the files and folders. Zero is no limit.
	Max int
}

// A Selected file is also a folder or a link.
type Selected struct {
	// Local is its path on this computer. Name is below the selection, with slashes, and empty for the selection itself.
	Local, Name string
	Kind        filesync.Kind
	Executable  bool
	// Target is that of a link.
	Target string
}

// selectionRoot stands where a sync has a path of the volume.
const selectionRoot = "selection"

// List returns the files in the order of [filepath.WalkDir], and the names of the keys that stay behind. It fails if git cannot tell
// what it has to, or a folder cannot be read.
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
		return nil, nil, fmt.Errorf("the folder %s cannot be read", filepath.Join(s.Local, unread[0]))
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

// IgnoresAll reports whether git ignores a folder, or any file that could be in it.
func IgnoresAll(ctx context.Context, dir string) (bool, error) {
	dir, err := filepath.EvalSymlinks(dir)
	if err != nil {
		return false, err
	}
	ignored, err := (&Plan{Root: RootOf(dir)}).wouldIgnore(ctx, []string{filepath.Join(dir, "any-file")})
	return len(ignored) > 0, err
}

// RootOf returns the folder with .git at or above dir, or else dir. A home that is itself kept in git does not count.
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
