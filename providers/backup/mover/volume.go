package mover

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

const (
	// signalEvery is the polling interval for the signal. It can extend the environment's pause by that much.
	signalEvery = 50 * time.Millisecond
	// A live pass that takes longer than catchUp is followed by another, so that less is left for the pause.
	catchUp = 3 * time.Second
	// A paused volume that keeps changing gets up to maxRounds passes, as long as each copies fewer than cheapRound bytes.
	maxRounds, cheapRound = 4, 64 << 20
)

// layers opens the order's volume: its base, if it has one, and its artifact.
func (u *Mover) layers(ctx context.Context, b bucket) (all []volumearchive.Layer) {
	for _, d := range []*Download{u.Order.Base, u.Order.Download} {
		if d != nil {
			all = append(all, func() (io.ReadCloser, error) { return u.open(ctx, b, d) })
		}
	}
	return all
}

func (u *Mover) restoreVolume(ctx context.Context, b bucket) error {
	layers := u.layers(ctx, b)
	if only := u.Order.Only; only != nil {
		suffix, result, err := volumearchive.RestorePath(ctx, u.Order.Dir, only.Path, only.Overwrite, layers...)
		u.suffix, u.ownersLost = suffix, result.OwnersLost > 0
		return err
	}
	if len(u.Order.SeedMounts) > 0 {
		return u.loadSeedMounts(ctx, layers)
	}
	if len(u.Order.Folders) > 0 {
		return u.replaceFolders(ctx, layers)
	}
	if err := u.checkSpace(ctx); err != nil {
		return err
	}
	first := layers[0]
	layers[0] = func() (io.ReadCloser, error) {
		r, err := first()
		u.changed.CompareAndSwap(false, err == nil)
		return r, err
	}
	result, err := volumearchive.Restore(ctx, u.Order.Dir, layers...)
	u.ownersLost = result.OwnersLost > 0
	return err
}

func (u *Mover) replaceFolders(ctx context.Context, layers []volumearchive.Layer) error {
	u.changed.Store(true)
	absent, result, err := volumearchive.ReplaceFolders(ctx, u.Order.Dir, u.Order.Folders, layers...)
	u.ownersLost = result.OwnersLost > 0
	if len(absent) > 0 {
		u.note = "these directories are not in the backup, and are unchanged: " + strings.Join(absent, ", ")
	}
	return err
}

// dumpVolume carries out the order's [Passes].
func (u *Mover) dumpVolume(ctx context.Context, b bucket) error {
	o, tracks := u.Order.Passes, volumearchive.Tracks(u.Order.Dir)
	p := volumearchive.NewPacker(u.Order.Dir, u.Order.Store.List("exclude"))
	if o.Since != nil && tracks {
		if err := u.chooseBase(ctx, b, p); err != nil {
			return err
		}
	}
	if o.Ahead && (u.volume.Difference || !tracks) {
		return nil
	}
	if o.Ahead {
		p.KeepBusyFiles()
	}
	defer u.weigh(ctx, p.Index())()
	err := u.dump(ctx, b, func(ctx context.Context, w io.Writer) error {
		if err := u.passes(ctx, b, p, w, tracks); err != nil {
			return err
		}
		return p.Close(w)
	})
	if err != nil {
		return err
	}
	u.volume.Amended, u.volume.WholeDataSize = p.Amended(), p.Weight()
	u.recordFootprint(p)
	if u.volume.Difference || !tracks || o.Index == nil {
		return nil
	}
	if !p.HasLargeFiles() { // Small files are always stored whole.
		u.signature = nil
	}
	return u.uploadIndex(ctx, b, p.Index())
}

// chooseBase switches the archive to an incremental copy, if that is possible and worthwhile. The archive is a delta only if a large file
// has changed, because a delta makes a restore read the base twice.
func (u *Mover) chooseBase(ctx context.Context, b bucket, p *volumearchive.Packer) error {
	earlier, insist := u.readIndex(ctx, b), u.Order.Passes.Insist
	if earlier.files == nil {
		return context.Cause(ctx)
	}
	var changes volumearchive.Changes
	var err error
	if !insist || earlier.chunks != nil {
		changes, err = p.Compare(ctx, earlier.files, earlier.chunks)
	}
	u.volume.Difference = insist || changes.Worthwhile()
	if u.volume.Difference {
		p.Since(earlier.files)
	}
	if u.volume.Difference && changes.InLargeFiles() {
		u.base = earlier.chunks
	}
	return err
}

// passes copies as much as possible while the volume is in use, and the rest during the pause.
func (u *Mover) passes(ctx context.Context, b bucket, p *volumearchive.Packer, w io.Writer, tracks bool) error {
	o, needs := u.Order.Passes, Untracked
	rounds := maxRounds
	if !tracks { // Each pass would copy the whole volume.
		rounds = 1
	}
	if tracks && (o.Ahead || o.Signal != "") {
		began := time.Now()
		_, err := p.Pass(ctx, w, volumearchive.Live)
		if err == nil && (p.AwaitPostponed(ctx) || time.Since(began) > catchUp) {
			_, err = p.Pass(ctx, w, volumearchive.Live)
		}
		if err != nil || o.Ahead {
			return err
		}
		said, err := u.await(ctx, b, o.Signal, Waiting, Frozen, Stopped)
		if err != nil {
			return err
		}
		if said == Frozen {
			if done, err := untilUnchanged(ctx, p, w, volumearchive.Frozen, rounds); done || err != nil {
				return err
			}
			rounds = 1 // Further rounds would only extend the pause.
		}
		needs = Restless
	}
	if o.Signal != "" {
		if _, err := u.await(ctx, b, o.Signal, needs, Stopped); err != nil {
			return err
		}
	}
	consistent, err := untilUnchanged(ctx, p, w, volumearchive.Unverified, rounds)
	u.volume.FilesChanged = !consistent
	return err
}

// untilUnchanged copies a paused volume, and reports whether the archive is consistent with a single point in time. It may not be, because
// some processes cannot be frozen.
func untilUnchanged(ctx context.Context, p *volumearchive.Packer, w io.Writer, mode volumearchive.Mode, rounds int) (bool, error) {
	for range rounds {
		changed, err := p.Pass(ctx, w, mode)
		if changed == 0 || err != nil {
			return true, err
		}
		if same, err := p.Unchanged(ctx); same || err != nil || changed > cheapRound {
			return same, err
		}
	}
	return false, nil
}

// await polls the signal object until it contains one of the wanted values, and returns that value. Until then, the backup pod reports the
// given stage. The step's deadline limits the wait.
func (u *Mover) await(ctx context.Context, b bucket, signal string, stage Stage, wanted ...string) (string, error) {
	b.patience = 0
	for {
		// Ignore errors and poll again: the S3 server returns 403 or 404 until the signal object exists.
		if response, err := b.do(ctx, http.MethodGet, signal, http.Header{}, nil); err == nil {
			said, _ := io.ReadAll(io.LimitReader(response.Body, 64))
			if _ = response.Body.Close(); slices.Contains(wanted, string(said)) {
				return string(said), nil
			}
		}
		u.stage.Store(&stage)
		select {
		case <-ctx.Done():
			return "", context.Cause(ctx)
		case <-time.After(signalEvery):
		}
	}
}
