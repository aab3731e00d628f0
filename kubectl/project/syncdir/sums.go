package syncdir

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/gob"
	"encoding/hex"
	"maps"
	"os"
	"path/filepath"

	"github.com/moby/sys/atomicwriter"

	"github.com/steading-dev/steading/agent/filesync"
)

// sums caches checksums, like git's index, so that unmodified files are not read again. If the cache file is missing, all files are read.
type sums struct {
	file  string
	known map[string]stampedSum
	// added counts the entries that have not been saved to the cache file.
	added int
}

type stampedSum struct {
	Stamp stamp
	Sum   filesync.Sum
}

func newSums(root string) *sums {
	cache, err := os.UserCacheDir()
	if err != nil {
		return &sums{}
	}
	id := sha256.Sum256([]byte(root))
	return &sums{file: filepath.Join(cache, "steading", "sync", hex.EncodeToString(id[:16]))}
}

// LoadChecksums reads the cache of checksums ahead of its first use. It may run during [Folder.RemoteChanges].
func (f *Folder) LoadChecksums() { f.sums.load() }

func (s *sums) load() {
	if s.known != nil {
		return
	}
	s.known = map[string]stampedSum{}
	if f, err := os.Open(s.file); err == nil {
		_ = gob.NewDecoder(bufio.NewReader(f)).Decode(&s.known) // Ignore the error: a partially decoded cache is still valid.
		_ = f.Close()
	}
}

func (s *sums) get(f file) (filesync.Sum, bool) {
	known, found := s.known[f.local]
	return known.Sum, found && known.Stamp == f.stamp
}

// set caches a checksum. [stamp.settled] must have been true for the given stamp before the file was read.
func (s *sums) set(local string, at stamp, sum filesync.Sum) {
	s.known[local] = stampedSum{at, sum}
	s.added++
}

// save writes the checksums of a tree's files to the cache file, if more than 1% of them are new. It does not save entries whose stamp has
// no ctime. Other programs can reset a modification time, so such entries are trusted only within the current process.
func (s *sums) save(t *Tree) {
	if s.file == "" || s.added <= len(t.files)/100 {
		return
	}
	s.added = 0
	kept := make(map[string]stampedSum, len(t.files))
	for _, f := range t.files {
		if known, found := s.known[f.local]; found {
			kept[f.local] = known
		}
	}
	maps.DeleteFunc(kept, func(_ string, known stampedSum) bool { return known.Stamp.Changed == 0 })
	_ = os.MkdirAll(filepath.Dir(s.file), 0o700)
	var encoded bytes.Buffer
	if gob.NewEncoder(&encoded).Encode(kept) == nil {
		_ = atomicwriter.WriteFile(s.file, encoded.Bytes(), 0o600)
	}
}
