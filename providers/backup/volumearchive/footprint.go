package volumearchive

import (
	"context"

	"golang.org/x/sys/unix"
)

// blockSize is the usual block size of ext4 and XFS.
const blockSize = 4096

// A Footprint is an amount of disk space and inodes.
type Footprint struct {
	Bytes  int64 `json:"bytes,omitempty"`
	Inodes int64 `json:"inodes,omitempty"`
}

// A tally sums the entries of a walk. It counts a file with several hard links once.
type tally struct {
	// needed is the least that a restore of the entries takes. It omits holes, preallocated blocks and the blocks of folders.
	needed Footprint
	// allocated is the number of bytes that the entries occupy. Blocks that cloned files share count for each file.
	allocated int64
}

func (t *tally) add(stat *unix.Stat_t) {
	t.needed.Inodes++
	t.allocated += stat.Blocks * 512
	if kindOf(stat) == unix.S_IFREG {
		t.needed.Bytes += min(stat.Blocks*512, (stat.Size+blockSize-1)/blockSize*blockSize)
	}
}

// Footprint returns the least that a restore of the archive takes.
func (p *Packer) Footprint() Footprint { return p.needed }

// Occupied returns the most that [Empty] would free in a folder.
func Occupied(ctx context.Context, dir string) (Footprint, error) {
	w := NewPacker(dir, nil).walk(ctx, nil)
	err := w.run()
	return Footprint{Bytes: w.tally.allocated, Inodes: w.tally.needed.Inodes}, err
}
