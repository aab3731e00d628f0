package clone

import (
	"io"
	"os"
	"path/filepath"
	"runtime/debug"
	"strconv"
	"strings"

	"github.com/go-git/go-billy/v5"
	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/storer"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/steading-dev/steading/agent/clone/pack"
)

// memory is the container's limit in bytes, counted up to 8 GiB.
func memory() int64 {
	limit := int64(8 << 30)
	for _, file := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if n, err := strconv.ParseInt(strings.TrimSpace(string(beginning(file))), 10, 64); err == nil {
			limit = min(limit, n)
		}
	}
	return limit
}

func limitMemory() { debug.SetMemoryLimit(memory() / 2) }

// A store is go-git's .git folder, within the container's memory.
type store struct {
	*filesystem.Storage
	packs string
	// hideRefs makes a fetch claim to have nothing, so that no pack can be thin.
	hideRefs bool
}

func newStore(dir string) *store {
	part := memory() / 16
	s := filesystem.NewStorageWithOptions(osfs.New(filepath.Join(dir, ".git")), cache.NewObjectLRU(cache.FileSize(min(part, 96<<20))),
		filesystem.Options{LargeObjectThreshold: part})
	return &store{Storage: s, packs: filepath.Join(dir, ".git/objects/pack")}
}

// Config allows the names that Windows reserves, and hides extensions that change nothing for go-git. It is never written.
func (s *store) Config() (*config.Config, error) {
	c, err := s.Storage.Config()
	if err == nil {
		c.Core.ProtectNTFS = config.OptBoolFalse
		c.Raw.Section("extensions").RemoveOption("worktreeConfig").RemoveOption("preciousObjects")
	}
	return c, err
}

func (s *store) IterReferences() (storer.ReferenceIter, error) {
	if s.hideRefs {
		return storer.NewReferenceSliceIter(nil), nil
	}
	return s.Storage.IterReferences()
}

func (s *store) PackfileWriter() (io.WriteCloser, error) { return pack.NewWriter(s.packs, s.Reindex) }

// A folder is go-git's working tree, with links as they were committed. go-git would put the folder in front of absolute ones.
type folder struct{ billy.Filesystem }

func newFolder(dir string) folder { return folder{osfs.New(dir)} }

func (f folder) Symlink(target, link string) error {
	link = filepath.Join(f.Root(), link)
	if err := os.MkdirAll(filepath.Dir(link), 0o777); err != nil { //nolint:gosec // As git makes folders.
		return err
	}
	return os.Symlink(target, link)
}

func (f folder) Readlink(link string) (string, error) {
	return os.Readlink(filepath.Join(f.Root(), link))
}
