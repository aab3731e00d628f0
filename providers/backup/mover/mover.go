package mover

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/klauspost/compress/gzip"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/recipe"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// A Mover carries out one order.
type Mover struct {
	Order Order
	// Env has the variables of the component's container.
	Env []string
	// Patience is how long a server or the bucket may be away. The default is two minutes, and 30 seconds for [Reach].
	Patience time.Duration

	dataSize, size counter
	changed        atomic.Bool
	digest         string
}

// Progress may be called while the unit runs.
func (u *Mover) Progress() Report {
	return Report{DataSize: u.dataSize.Load(), Size: u.size.Load(), Changed: u.changed.Load()}
}

// Run the order to its end.
func (u *Mover) Run(ctx context.Context) Report {
	err := u.run(ctx)
	report := u.Progress()
	if err != nil {
		report.Reason, report.Message = reasonOf(err), oneLine(err.Error())
		return report
	}
	report.Done, report.SHA256 = true, u.digest
	return report
}

func (u *Mover) run(ctx context.Context) error {
	o := u.Order
	transport, err := Transport(o.CA, nil)
	if err := cmp.Or(err, o.validate()); err != nil {
		return failedError{InvalidOrder, err}
	}
	defer transport.CloseIdleConnections()
	if o.Action == Reach {
		return bucket{transport, cmp.Or(u.Patience, 30*time.Second)}.reach(ctx, o.Download.URL)
	}
	b := bucket{transport, cmp.Or(u.Patience, 2*time.Minute)}
	target := recipe.Target{Store: o.Store, Host: o.Host, Dir: o.Dir, Env: u.Env}
	if o.Action == Check && o.Store.Recipe == stores.Volume && len(o.Store.Check) > 0 {
		return target.Check(ctx) // It runs in the component's image, with the volumes at their usual paths.
	}
	r, err := recipe.For(target)
	if err != nil {
		return failedError{InvalidOrder, err}
	}
	err = retry(ctx, b.patience, func() (bool, error) {
		err := r.Login(ctx)
		if guarded, ok := r.(recipe.Guarded); ok && err == nil && o.Action == Restore {
			err = guarded.MayRestore(ctx)
		}
		return errors.Is(err, recipe.ErrAway), err
	})
	if err != nil {
		return failedError{LoginFailed, err}
	}
	switch o.Action {
	case Dump:
		return u.dump(ctx, r, b)
	case Restore:
		return u.restore(ctx, r, b)
	default:
		if err := r.Check(ctx); err != nil {
			return err
		}
		return target.Check(ctx)
	}
}

func (u *Mover) dump(ctx context.Context, r recipe.Recipe, b bucket) error {
	ctx, cancel := context.WithCancel(ctx)
	parts := newUploader(*u.Order.Upload, func(url string, part *io.SectionReader, header http.Header) error {
		return b.put(ctx, url, part, header)
	})
	defer parts.release()
	defer cancel()
	digest := sha256.New()
	encrypted, err := bundle.Encrypt(io.MultiWriter(parts, digest, &u.size), u.Order.Key, u.Order.Recipients)
	if err != nil {
		return cmp.Or(parts.err, error(failedError{InvalidOrder, err}))
	}
	compressed := gzip.NewWriter(encrypted)
	if err := r.Dump(ctx, io.MultiWriter(compressed, &u.dataSize)); err != nil {
		return cmp.Or(parts.err, err) // A failed upload breaks the command's pipe.
	}
	for _, stage := range []io.Closer{compressed, encrypted, parts} {
		if err := stage.Close(); err != nil {
			return err
		}
	}
	u.digest = hex.EncodeToString(digest.Sum(nil))
	return nil
}

func (u *Mover) restore(ctx context.Context, r recipe.Recipe, b bucket) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	d := u.Order.Download
	file := &download{open: func(offset int64) (io.ReadCloser, error) { return b.get(ctx, d.URL, offset, d.Size) }}
	defer file.release()
	plain, err := bundle.Decrypt(io.TeeReader(file, &u.size), d.FileKey, d.Size, d.SHA256)
	if err != nil {
		return err
	}
	// Fetching and decrypting go on while the recipe works.
	ahead := readAhead(plain)
	defer ahead.stop(cancel)
	decompressed, err := gzip.NewReader(ahead)
	if err != nil {
		return cmp.Or(ahead.failure(), error(failedError{BundleDamaged, err}))
	}
	data := io.TeeReader(decompressed, &u.dataSize)
	u.changed.Store(true)
	if err = r.Restore(ctx, data); err == nil {
		_, err = io.Copy(io.Discard, data) // The digest is checked at the file's end.
	}
	return cmp.Or(ahead.failure(), err)
}

type counter struct{ atomic.Int64 }

func (c *counter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

// retry calls try for as long as it asks for a retry, up to patience.
func retry(ctx context.Context, patience time.Duration, try func() (again bool, err error)) error {
	again, err := try()
	deadline := time.Now().Add(patience)
	for pause := 100 * time.Millisecond; again && time.Now().Before(deadline); pause = min(2*pause, 3*time.Second) {
		select {
		case <-ctx.Done():
			return err
		case <-time.After(pause):
		}
		again, err = try()
	}
	return err
}
