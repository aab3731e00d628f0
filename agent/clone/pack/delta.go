package pack

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"math"
	"os"

	"github.com/go-git/go-git/v5/plumbing"
)

// maxInMemory is the size in bytes of the largest object that is held in memory. Larger objects go to a temporary file.
const maxInMemory = 1 << 20

var errDelta = errors.New("the server sent a damaged delta")

type content struct {
	io.ReaderAt
	size int64
}

func newContent(dir string, size int64, fill func(io.Writer) error) (*content, error) {
	if size <= maxInMemory {
		b := bytes.NewBuffer(make([]byte, 0, size))
		err := fill(b)
		return &content{bytes.NewReader(b.Bytes()), size}, err
	}
	f, err := os.CreateTemp(dir, "tmp_object_")
	if err != nil {
		return nil, err
	}
	w := bufio.NewWriterSize(f, 64<<10)
	if err := errors.Join(os.Remove(f.Name()), fill(w), w.Flush()); err != nil {
		return nil, errors.Join(err, f.Close())
	}
	return &content{f, size}, nil
}

func (c *content) drop() {
	if f, ok := c.ReaderAt.(io.Closer); ok {
		_ = f.Close()
	}
	c.ReaderAt = nil
}

// apply applies a delta to base, and returns the result and its hash. The delta format is described in gitformat-pack(5).
func apply(dir string, base, delta *content, kind plumbing.ObjectType) (*content, plumbing.Hash, error) {
	r := bufio.NewReaderSize(io.NewSectionReader(delta, 0, delta.size), 512)
	from, errFrom := binary.ReadUvarint(r)
	to, errTo := binary.ReadUvarint(r)
	if errFrom != nil || errTo != nil || to > math.MaxInt64 || from != uint64(base.size) { //nolint:gosec // A size is positive.
		return nil, plumbing.ZeroHash, errDelta
	}
	left := int64(to)
	hash, buffer := plumbing.NewHasher(kind, left), make([]byte, min(left, 32<<10)+1)
	result, err := newContent(dir, left, func(w io.Writer) error {
		for w = io.MultiWriter(w, hash); left > 0; {
			part, size, err := instruction(r, base)
			if err != nil || size == 0 || size > left {
				return errDelta
			}
			if n, err := io.CopyBuffer(w, part, buffer); err != nil || n != size {
				return errors.Join(err, errDelta)
			}
			left -= size
		}
		return nil
	})
	return result, hash.Sum(), err
}

// instruction reads the next delta instruction. It returns a reader for the bytes to append to the result, which come from the delta or
// from the base, and their size.
func instruction(r *bufio.Reader, base *content) (io.Reader, int64, error) {
	op, err := r.ReadByte()
	if err != nil || op < 0x80 {
		return io.LimitReader(r, int64(op)), int64(op), err
	}
	// The low seven bits indicate which of the four offset bytes and three size bytes follow.
	var fields int64
	for i := range 7 {
		if op&(1<<i) != 0 {
			b, err := r.ReadByte()
			if err != nil {
				return nil, 0, err
			}
			fields |= int64(b) << (8 * i)
		}
	}
	offset, size := fields&math.MaxUint32, fields>>32
	if size == 0 {
		size = 0x10000
	}
	return io.NewSectionReader(base, offset, size), size, nil
}
