package volumearchive

import (
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"
)

// A Mode describes what may happen to a volume during a pass.
type Mode int

const (
	// AtRest is for a volume whose processes have exited. It works on any file system.
	AtRest Mode = iota
	// Live is for a volume that is in use. It leaves large files that are being written to a later pass.
	Live
	// Frozen is for a volume whose processes should be suspended. Only [Packer.Unchanged] confirms that they were.
	Frozen
	// Unverified is for a volume whose processes may have exited, or may still be running. It works on any file system.
	Unverified
)

// A Packer writes one archive of a volume. The modes [Live] and [Frozen], and the index, require a volume for which [Tracks] is true.
type Packer struct {
	dir     string
	exclude []string
	tracks  bool
	// known is the index of the passes so far, applied on top of the base. It is nil before the first pass of a full archive.
	known *Index
	// state combines the marks of all entries that the last pass visited.
	state mark
	// needed is the footprint of those entries.
	needed Footprint
	// passes counts the passes that wrote something.
	passes   int
	hasLarge bool
	keepBusy bool
	// huge holds the inode numbers of the huge files that were written. lastChange is the latest change of a huge file that was skipped.
	huge       map[uint64]bool
	lastChange time.Time
}

// NewPacker returns a Packer for a full archive. An exclude pattern with a slash is matched against the path from the root, and any other
// pattern against the base name.
func NewPacker(dir string, exclude []string) *Packer {
	return &Packer{dir: dir, exclude: exclude, tracks: Tracks(dir), huge: map[uint64]bool{}}
}

// Since makes the archive incremental against the archive that base describes. It must be called before the first pass.
func (p *Packer) Since(base *Index) { p.known = base }

// KeepBusyFiles makes the first pass also copy the files that are being written. Those copies may be inconsistent, but a later archive that
// replaces them can be stored as a small delta.
func (p *Packer) KeepBusyFiles() { p.keepBusy = true }

// HasLargeFiles reports whether the passes so far have written a large file.
func (p *Packer) HasLargeFiles() bool { return p.hasLarge }

// AwaitPostponed waits until the huge files that a [Live] pass has skipped can be copied, unless they were modified again. It reports
// whether there are such files.
func (p *Packer) AwaitPostponed(ctx context.Context) bool {
	if p.lastChange.IsZero() {
		return false
	}
	select {
	case <-ctx.Done():
	case <-time.After(time.Until(p.lastChange.Add(busyPeriod + grain))):
	}
	return true
}

// postpone records that a pass has skipped a huge file. A ctime in the future counts as now, which limits the wait to busyPeriod.
func (p *Packer) postpone(stat *unix.Stat_t) {
	age := max(0, time.Since(time.Unix(stat.Ctim.Unix())))
	if changed := time.Now().Add(-age); changed.After(p.lastChange) {
		p.lastChange = changed
	}
}

// Pass writes the changes since the last pass, and returns their approximate size in bytes. Zero means that the archive matches the volume
// as it was when this pass began.
func (p *Packer) Pass(ctx context.Context, out io.Writer, mode Mode) (changed int64, _ error) {
	if mode != Live {
		time.Sleep(grain) // Let the last writes settle.
	}
	w := p.walk(ctx, p.known)
	w.out, w.mode, w.listed, w.buffer = out, mode, p.known != nil, make([]byte, copySize)
	w.marks = make([]mark, 0, len(w.known.marks))
	// Always write the top folder in the first pass, because every archive must contain it.
	w.insist = p.passes == 0
	if err := w.run(); err != nil {
		return 0, err
	}
	slices.SortFunc(w.marks, mark.compare)
	p.known = &Index{weight: w.weight, marks: w.marks}
	p.state = w.state
	p.needed = w.tally.needed
	if w.wrote {
		p.passes++
	}
	return w.changed, nil
}

var errChanged = errors.New("the volume has changed")

// Unchanged reports whether the archive matches the volume as it was when the call began. Every entry was copied before that time and is
// found unchanged after it, so the result holds even if processes are still running. If [Tracks] is false, Unchanged detects only the changes
// that the file system shows in sizes and timestamps.
func (p *Packer) Unchanged(ctx context.Context) (bool, error) {
	w := p.walk(ctx, p.known)
	w.hasty = p.tracks
	switch err := w.run(); {
	case errors.Is(err, errChanged):
		return false, nil
	case !p.tracks:
		return w.state == p.state, err
	default:
		return w.changed == 0, err
	}
}

// Close writes the end-of-archive marker.
func (*Packer) Close(out io.Writer) error {
	_, err := out.Write(zeros[:2*tarBlock])
	return err
}

// Amended reports whether the archive has more than one pass.
func (p *Packer) Amended() bool { return p.passes > 1 }

// Weight returns the approximate size of a full archive written in one pass.
func (p *Packer) Weight() int64 { return p.known.weight }

// Index returns the index of the entries that the archive restores.
func (p *Packer) Index() *Index { return p.known }

func (p *Packer) walk(ctx context.Context, known *Index) *walk {
	if known == nil {
		known = &Index{}
	}
	// The exclude patterns are the salt, because different patterns change the listing of any folder.
	return &walk{Packer: p, cancelled: func() error { return context.Cause(ctx) }, known: known, salt: strings.Join(p.exclude, "\x00"), links: map[inode]link{}}
}
