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

// memory returns the container's memory limit in bytes, capped at 8 GiB.
func memory() int64 {
	limit := int64(8 << 30)
	for _, file := range []string{"/sys/fs/cgroup/memory.max", "/sys/fs/cgroup/memory/memory.limit_in_bytes"} {
		if n, err := strconv.ParseInt(strings.TrimSpace(string(readHead(file))), 10, 64); err == nil {
			limit = min(limit, n)
		}
	}
	return limit
}

func limitMemory() { debug.SetMemoryLimit(memory() / 2) }

// A store is go-git's storage for the .git directory, sized to fit the container's memory limit.
type store struct {
	*filesystem.Storage
	packs string
	// hideRefs makes a fetch advertise no local refs, so that the server cannot send a thin pack.
	hideRefs bool
}

func newStore(dir string) *store {
	part := memory() / 16
	s := filesystem.NewStorageWithOptions(osfs.New(filepath.Join(dir, ".git")), cache.NewObjectLRU(cache.FileSize(min(part, 96<<20))),
		filesystem.Options{LargeObjectThreshold: part})
	return &store{Storage: s, packs: filepath.Join(dir, ".git/objects/pack")}
}

// Config returns a configuration that allows the file names that Windows reserves, and omits extensions that do not affect go-git. The
// result is never written back.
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

// A folder is a go-git working tree that preserves symlink targets. By default go-git prefixes absolute targets with the tree's path.
type folder struct{ billy.Filesystem }

func newFolder(dir string) folder { return folder{osfs.New(dir)} }

func (f folder) Symlink(target, link string) error {
	link = filepath.Join(f.Root(), link)
	if err := os.MkdirAll(filepath.Dir(link), 0o777); err != nil { //nolint:gosec // git creates directories with this mode.
		return err
	}
	return os.Symlink(target, link)
}

func (f folder) Readlink(link string) (string, error) {
	return os.Readlink(filepath.Join(f.Root(), link))
}
