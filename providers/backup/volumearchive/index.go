package volumearchive

import (
	"bufio"
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"

	"golang.org/x/sys/unix"
)

// A mark is the digest of an entry's path, inode, size and times. It includes ctime, because processes can set mtime, but every change
// updates ctime.
type mark [2]uint64

const markSize = 16

func (m mark) compare(o mark) int { return cmp.Or(cmp.Compare(m[0], o[0]), cmp.Compare(m[1], o[1])) }

// markOf returns the mark of an entry. It omits the device number, which changes when a volume is reattached.
func markOf(salt, name string, s *unix.Stat_t) mark {
	var room [512]byte
	b := append(append(append(room[:0], salt...), 0), name...)
	//nolint:gosec // The values are only hashed, so a change of sign does not matter.
	for _, n := range [...]uint64{s.Ino, uint64(s.Size), uint64(s.Mode), uint64(s.Ctim.Nano()), uint64(s.Mtim.Nano())} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	sum := sha256.Sum256(b)
	return mark{binary.BigEndian.Uint64(sum[:]), binary.BigEndian.Uint64(sum[8:])}
}

// An Index identifies the entries whose current state an archive contains. It holds no names.
type Index struct {
	// weight is the volume's estimated archive size when the archive was written.
	weight int64
	marks  []mark
}

func (x *Index) has(m mark) bool {
	_, found := slices.BinarySearchFunc(x.marks, m, mark.compare)
	return found
}

// Write serializes the index.
func (x *Index) Write(w io.Writer) error {
	out, b := bufio.NewWriter(w), make([]byte, 0, markSize)
	for _, part := range [][]mark{{{indexVersion, uint64(x.weight)}}, x.marks} { //nolint:gosec // A weight is not negative.
		for _, m := range part {
			_, _ = out.Write(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(b, m[0]), m[1])) // Flush returns any error.
		}
	}
	return out.Flush()
}

const indexVersion = 1

// ReadIndex reads what [Index.Write] has written, up to size bytes.
func ReadIndex(r io.Reader, size int64) (*Index, error) {
	const largest = 256 << 20
	if size < 0 || size > largest {
		return nil, fmt.Errorf("the index has %d bytes, the limit is %d", size, largest)
	}
	in, b, marks := bufio.NewReader(io.LimitReader(r, size+1)), make([]byte, markSize), make([]mark, 0, size/markSize)
	for {
		_, err := io.ReadFull(in, b)
		if err == io.EOF { // A wrapped io.EOF is a broken connection.
			break
		}
		if err != nil {
			return nil, err
		}
		marks = append(marks, mark{binary.BigEndian.Uint64(b), binary.BigEndian.Uint64(b[8:])})
	}
	if len(marks) == 0 || marks[0][0] != indexVersion || !slices.IsSortedFunc(marks[1:], mark.compare) {
		return nil, errors.New("the index has an unsupported format")
	}
	return &Index{weight: int64(marks[0][1] & math.MaxInt64), marks: marks[1:]}, nil
}
