// Package pack stores and indexes a git pack in little memory. go-git's own indexer holds four copies of the largest file.
package pack

import (
	"bufio"
	"errors"
	"io"
	"os"
	"path/filepath"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/format/idxfile"
	"github.com/go-git/go-git/v5/plumbing/format/packfile"
)

// ErrThin means that a pack contains deltas whose base objects are not in the pack.
var ErrThin = errors.New("the server sent a thin pack")

// A Writer receives a pack. Close adds the pack to the repository.
type Writer struct {
	file  *os.File
	added func()
}

// NewWriter returns a Writer for dir, a repository's pack directory. added is called once the pack is in place.
func NewWriter(dir string, added func()) (*Writer, error) {
	f, err := os.CreateTemp(dir, "tmp_pack_")
	return &Writer{file: f, added: added}, err
}

func (w *Writer) Write(p []byte) (int, error) { return w.file.Write(p) }

// Close indexes the pack, and renames it to its final name.
func (w *Writer) Close() error {
	defer os.Remove(w.file.Name()) //nolint:errcheck // On success, the file has already been renamed.
	defer w.file.Close()           //nolint:errcheck // Sync reports any write error.
	if _, err := w.file.Seek(0, io.SeekStart); err != nil {
		return err
	}
	x := &indexer{
		scanner: packfile.NewScanner(w.file), dir: filepath.Dir(w.file.Name()),
		byOffset: map[int64][]entry{}, byHash: map[plumbing.Hash][]entry{},
	}
	index, err := x.run()
	if err != nil || x.count == 0 {
		return err
	}
	name := filepath.Join(x.dir, "pack-"+plumbing.Hash(index.PackfileChecksum).String())
	f, err := os.Create(name + ".idx") //nolint:gosec // The file name is derived from the pack's checksum.
	if err != nil {
		return err
	}
	buffer := bufio.NewWriter(f)
	_, err = idxfile.NewEncoder(buffer).Encode(index)
	if err := errors.Join(err, buffer.Flush(), f.Close(), w.file.Chmod(0o444), w.file.Sync()); err != nil {
		return err
	}
	defer w.added()
	return os.Rename(w.file.Name(), name+".pack")
}

// An entry is an object in the pack. A delta's kind and hash are known once it is applied.
type entry struct {
	offset int64
	crc    uint32
	kind   plumbing.ObjectType
	hash   plumbing.Hash
}

type indexer struct {
	scanner *packfile.Scanner
	dir     string
	index   idxfile.Writer
	// count is the number of objects in the pack, and done is the number that have been indexed.
	count, done uint32
	// byOffset and byHash hold the deltas that are not applied yet, keyed by the offset or hash of their base object.
	byOffset map[int64][]entry
	byHash   map[plumbing.Hash][]entry
}

func (x *indexer) run() (*idxfile.MemoryIndex, error) {
	whole, err := x.scan()
	if err != nil {
		return nil, err
	}
	checksum, err := x.scanner.Checksum()
	if err != nil {
		return nil, err
	}
	for _, e := range whole {
		deltas := x.add(e)
		if len(deltas) == 0 {
			continue
		}
		base, err := x.inflate(e)
		if err != nil {
			return nil, err
		}
		if err := x.resolve(base, e.kind, deltas); err != nil {
			return nil, err
		}
	}
	if x.done != x.count {
		return nil, ErrThin
	}
	if err := x.index.OnFooter(checksum); err != nil {
		return nil, err
	}
	return x.index.Index()
}

// scan reads the pack once, and returns the objects that are not deltas.
func (x *indexer) scan() (whole []entry, err error) {
	if _, x.count, err = x.scanner.Header(); err != nil {
		return nil, err
	}
	for range x.count {
		h, err := x.scanner.NextObjectHeader()
		if err != nil {
			return nil, err
		}
		e, hash := entry{offset: h.Offset, kind: h.Type}, plumbing.NewHasher(h.Type, h.Length)
		if _, e.crc, err = x.scanner.NextObject(hash); err != nil {
			return nil, err
		}
		switch h.Type {
		case plumbing.OFSDeltaObject:
			x.byOffset[h.OffsetReference] = append(x.byOffset[h.OffsetReference], e)
		case plumbing.REFDeltaObject:
			x.byHash[h.Reference] = append(x.byHash[h.Reference], e)
		default:
			e.hash = hash.Sum()
			whole = append(whole, e)
		}
	}
	return whole, nil
}

// add adds an object to the index, and returns the deltas that are based on it.
func (x *indexer) add(e entry) []entry {
	x.done++
	x.index.Add(e.hash, uint64(e.offset), e.crc)                //nolint:gosec // An offset is positive.
	deltas := append(x.byOffset[e.offset], x.byHash[e.hash]...) //nolint:gocritic // Both source slices are discarded below.
	delete(x.byOffset, e.offset)
	delete(x.byHash, e.hash)
	return deltas
}

func (x *indexer) inflate(e entry) (*content, error) {
	h, err := x.scanner.SeekObjectHeader(e.offset)
	if err != nil {
		return nil, err
	}
	return newContent(x.dir, h.Length, func(w io.Writer) error {
		_, _, err := x.scanner.NextObject(w)
		return err
	})
}

// resolve recursively applies the deltas of a base object. It frees the base after its last delta, so that a delta chain holds only two
// objects at a time.
func (x *indexer) resolve(base *content, kind plumbing.ObjectType, deltas []entry) error {
	defer base.drop()
	for i, e := range deltas {
		delta, err := x.inflate(e)
		if err != nil {
			return err
		}
		var result *content
		result, e.hash, err = apply(x.dir, base, delta, kind)
		delta.drop()
		if err != nil {
			return err
		}
		if i == len(deltas)-1 {
			base.drop()
		}
		if err := x.resolve(result, kind, x.add(e)); err != nil {
			return err
		}
	}
	return nil
}
