package delta

import (
	"bufio"
	"cmp"
	"encoding/binary"
	"errors"
	"io"
	"math/bits"
	"slices"

	chunkers "github.com/PlakarKorp/go-cdc-chunkers"
	_ "github.com/PlakarKorp/go-cdc-chunkers/chunkers/fastcdc" // Registers the algorithm.
	"github.com/cespare/xxhash/v2"
)

const (
	// averageChunk is small, because databases change single rows and pages all over their files.
	averageChunk = 4 << 10
	// maxBlocks limits a signature to 16 MiB of memory.
	maxBlocks = 1 << 20
	// maxLevel limits the average block to 1 MiB. A signature omits the data beyond about 1 TiB.
	maxLevel = 8

	signatureMagic = "chunks/1"
)

// eachChunk cuts a stream into content-defined chunks. A chunk is only valid during the call of visit.
func eachChunk(r io.Reader, visit func(chunk []byte) error) error {
	sizes := &chunkers.ChunkerOpts{MinSize: averageChunk / 4, NormalSize: averageChunk, MaxSize: averageChunk * 4}
	chunker, err := chunkers.NewChunkerBuffer("fastcdc-v1.0.0", r, sizes, make([]byte, 256<<10))
	if err != nil {
		return err
	}
	return chunker.Split(func(_, _ uint, chunk []byte) error {
		if len(chunk) == 0 {
			return nil
		}
		return visit(chunk)
	})
}

// A block is a sequence of chunks. At level n, it has 2^n chunks on average. The size of a stream is not known in advance, so a signature
// starts at level 0, and joins its blocks whenever it has too many.
type block struct {
	hash uint64
	size uint32
	// rank is the highest level at which the block's last chunk ends a block.
	rank uint8
}

func blockOf(chunk []byte) block {
	hash := xxhash.Sum64(chunk)
	return block{hash: hash, size: uint32(len(chunk)), rank: uint8(bits.TrailingZeros64(hash))} //nolint:gosec // Both numbers are small.
}

// join returns the concatenation of two blocks. The hash is a polynomial, so the result does not depend on the order of the joins.
func (b block) join(next block) block {
	factor := uint64(0x9e3779b97f4a7c15)
	for exponent := next.size; exponent > 0 && b.hash != 0; exponent >>= 1 {
		if exponent&1 == 1 {
			b.hash *= factor
		}
		factor *= factor
	}
	return block{hash: b.hash + next.hash, size: b.size + next.size, rank: next.rank}
}

func (b block) complete(level uint8) bool { return b.rank >= level || b.size >= 8*averageChunk<<level }

// A Signature lists the blocks of a base.
type Signature struct {
	level  uint8
	blocks []block
}

// Sign reads a base to its end, and returns its signature.
func Sign(base io.Reader) (*Signature, error) { return sign(base, maxBlocks) }

func sign(base io.Reader, limit int) (*Signature, error) {
	// Unused pages of the array take no memory, while a growing array would leave copies for the garbage collector.
	s := &Signature{blocks: make([]block, 0, limit)}
	return s, eachChunk(base, func(chunk []byte) error {
		for len(s.blocks) == limit && s.level < maxLevel {
			s.coarsen()
		}
		if len(s.blocks) < limit {
			s.add(blockOf(chunk))
		}
		return nil
	})
}

func (s *Signature) add(b block) {
	if last := len(s.blocks) - 1; last >= 0 && !s.blocks[last].complete(s.level) {
		s.blocks[last] = s.blocks[last].join(b)
		return
	}
	s.blocks = append(s.blocks, b)
}

// coarsen moves the signature to the next level, in place.
func (s *Signature) coarsen() {
	fine := s.blocks
	s.level++
	s.blocks = s.blocks[:0]
	for _, b := range fine {
		s.add(b)
	}
}

// Write serializes the signature for [ReadBase].
func (s *Signature) Write(w io.Writer) error {
	out := bufio.NewWriter(w)
	b := binary.BigEndian.AppendUint32(append([]byte(signatureMagic), s.level), uint32(len(s.blocks))) //nolint:gosec // At most maxBlocks.
	_, _ = out.Write(b)                                                                                // Flush returns any error.
	for _, block := range s.blocks {
		_, _ = out.Write(binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(b[:0], block.hash), block.size))
	}
	return out.Flush()
}

// A Base finds the blocks of an earlier stream by their hashes.
type Base struct {
	level uint8
	// locations is sorted by hash, and then by offset.
	locations []location
}

type location struct {
	hash   uint64
	offset int64
}

func (l location) compare(o location) int {
	if l.hash != o.hash {
		return cmp.Compare(l.hash, o.hash)
	}
	return cmp.Compare(l.offset, o.offset)
}

// StartsWithSignature reports whether the next bytes of r are a serialized [Signature].
func StartsWithSignature(r *bufio.Reader) bool {
	start, _ := r.Peek(len(signatureMagic)) // The next read fails too.
	return string(start) == signatureMagic
}

// ReadBase reads a serialized [Signature], and nothing beyond it.
func ReadBase(r io.Reader) (*Base, error) {
	header := make([]byte, len(signatureMagic)+5)
	if _, err := io.ReadFull(r, header); err != nil {
		return nil, err
	}
	base, count := &Base{level: header[len(signatureMagic)]}, binary.BigEndian.Uint32(header[len(signatureMagic)+1:])
	if string(header[:len(signatureMagic)]) != signatureMagic || base.level > maxLevel || count > maxBlocks {
		return nil, errors.New("the signature has an unsupported format")
	}
	base.locations = make([]location, count)
	var offset int64
	entry := make([]byte, 12)
	for i := range base.locations {
		if _, err := io.ReadFull(r, entry); err != nil {
			return nil, err
		}
		base.locations[i] = location{hash: binary.BigEndian.Uint64(entry), offset: offset}
		offset += int64(binary.BigEndian.Uint32(entry[8:]))
	}
	slices.SortFunc(base.locations, location.compare)
	return base, nil
}

// find returns the offset of a block. If the block occurs several times, it returns the offset that is closest to near.
func (b *Base) find(hash uint64, near int64) (offset int64, found bool) {
	i, _ := slices.BinarySearchFunc(b.locations, location{hash, near}, location.compare)
	if i < len(b.locations) && b.locations[i].hash == hash {
		offset, found = b.locations[i].offset, true
	}
	if i > 0 && b.locations[i-1].hash == hash && (!found || near-b.locations[i-1].offset < offset-near) {
		return b.locations[i-1].offset, true
	}
	return offset, found
}
