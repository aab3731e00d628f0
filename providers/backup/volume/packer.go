package volume

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"
)

// A Mode says what may happen to a volume during a pass.
type Mode int

const (
	// AtRest is for a volume whose programs have ended. Any file system will do.
	AtRest Mode = iota
	// Live is for a volume that is in use. It leaves large files that are being written to a later pass.
	Live
	// Frozen is for a volume whose programs should stand still. Only [Packer.Unchanged] shows that they did.
	Frozen
)

// A Packer writes one archive of a volume. Passes that are not [AtRest], and an index, need a volume that [Tracks] its changes.
type Packer struct {
	dir     string
	exclude []string
	tracks  bool
	// known is what the passes so far restore, on top of the base. It is nil before the first pass of a full archive.
	known *Index
	// passes counts those that have written something.
	passes int
}

// NewPacker prepares a full archive. A pattern with a slash is matched against the path from the top, any other against the last name.
func NewPacker(dir string, exclude []string) *Packer {
	return &Packer{dir: dir, exclude: exclude, tracks: Tracks(dir)}
}

// Since makes the archive a difference from the one that the index describes. It comes before the first pass.
func (p *Packer) Since(base *Index) { p.known = base }

// Worthwhile reports whether a difference is the better choice: at least half of the base is still there, and at most that much is new.
func (p *Packer) Worthwhile(ctx context.Context, base *Index) (bool, error) {
	w := p.walk(ctx, base)
	err := w.run()
	return w.changed <= base.weight/2 && w.weight-w.changed >= base.weight/2, err
}

// Pass writes what has changed since the last pass, and returns about how many bytes that was. Zero means that the archive has the
// volume as it was when this pass began.
func (p *Packer) Pass(ctx context.Context, out io.Writer, mode Mode) (changed int64, _ error) {
	if mode != Live {
		time.Sleep(grain) // The last writes settle.
	}
	w := p.walk(ctx, p.known)
	w.out, w.mode, w.listed, w.buffer = out, mode, p.known != nil, make([]byte, copySize)
	w.marks = make([]mark, 0, len(w.known.marks))
	// An archive has at least its top folder.
	w.insist = p.passes == 0
	if err := w.run(); err != nil {
		return 0, err
	}
	slices.SortFunc(w.marks, mark.compare)
	p.known = &Index{weight: w.weight, marks: w.marks}
	if w.wrote {
		p.passes++
	}
	return w.changed, nil
}

var errChanged = errors.New("the volume has changed")

// Unchanged reports whether the archive has the volume as it was when the call began. Every entry was copied before that moment and
// is found the same after it, so this holds whatever still runs.
func (p *Packer) Unchanged(ctx context.Context) (bool, error) {
	w := p.walk(ctx, p.known)
	w.hasty = true
	err := w.run()
	if errors.Is(err, errChanged) {
		return false, nil
	}
	return w.changed == 0, err
}

// Close ends the archive.
func (*Packer) Close(out io.Writer) error {
	_, err := out.Write(zeros[:2*tarBlock])
	return err
}

// Amended reports whether the archive has more than one pass.
func (p *Packer) Amended() bool { return p.passes > 1 }

// Weight is about the size of a full archive in one pass.
func (p *Packer) Weight() int64 { return p.known.weight }

// Index describes what the archive restores.
func (p *Packer) Index() *Index { return p.known }

func (p *Packer) walk(ctx context.Context, known *Index) *walk {
	if known == nil {
		known = &Index{}
	}
	// With other patterns, no folder has the names that it had.
	return &walk{Packer: p, cancelled: func() error { return context.Cause(ctx) }, known: known, salt: strings.Join(p.exclude, "\x00"), links: map[inode]link{}}
}
