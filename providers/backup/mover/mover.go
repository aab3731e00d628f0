package mover

import (
	"bufio"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/compression"
	"github.com/steading-dev/steading/providers/backup/delta"
	"github.com/steading-dev/steading/providers/backup/httptransport"
	"github.com/steading-dev/steading/providers/backup/readahead"
	"github.com/steading-dev/steading/providers/backup/recipe"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A Mover executes one order.
type Mover struct {
	Order Order
	// Env holds the environment variables of the component's container.
	Env []string
	// Patience is how long to retry while a server or the bucket is unavailable. The default is two minutes, or 30 seconds for [Reach].
	Patience time.Duration
	// Reread returns the order's latest revision, whose URLs replace expired ones. Optional.
	Reread func() (Order, error)

	dataSize, size counter
	total          atomic.Int64
	changed        atomic.Bool
	stage          atomic.Pointer[Stage]
	digest, note   string
	suffix         string
	volume         VolumeReport
	ownersLost     bool
	trialFailed    bool
	fileSystemSize int64
	// base is set if the dump is written as a delta. signature describes a full dump that may become a base.
	base      *delta.Base
	signature *delta.Signature
}

// Progress returns the current progress. It is safe to call during [Mover.Run].
func (u *Mover) Progress() Report {
	return Report{
		DataSize: u.dataSize.Load(), Size: u.size.Load(), Total: u.total.Load(), Changed: u.changed.Load(), Stage: *cmp.Or(u.stage.Load(), new(Stage)),
	}
}

// Run executes the order and returns the final report.
func (u *Mover) Run(ctx context.Context) Report {
	err := u.run(ctx)
	report := u.Progress()
	report.FileSystemSize = u.fileSystemSize
	report.TrialFailed = u.trialFailed
	if err != nil {
		report.Reason, report.Message, report.Damaged = reasonOf(err), oneLine(err.Error()), errors.Is(err, recipe.ErrDamaged)
		report.Incomplete = errors.Is(err, recipe.ErrIncomplete)
		report.OutOfSpace = outOfSpace(err)
		return report
	}
	report.Done, report.SHA256, report.Volume, report.OwnersLost = true, u.digest, u.volume, u.ownersLost
	report.Message, report.Suffix = oneLine(u.note), u.suffix
	return report
}

func (u *Mover) run(ctx context.Context) error {
	o := u.Order
	transport, err := httptransport.Transport(o.CA, nil)
	if err := cmp.Or(err, o.validate()); err != nil {
		return failedError{InvalidOrder, err}
	}
	defer transport.CloseIdleConnections()
	if o.Action == Dump && bundle.NamesGzipFile(o.Key) { // That provider would seal a bundle that it cannot restore.
		return failedError{InvalidOrder, errors.New("provider-backup before v0.11.0 ordered this copy, in an earlier format: finish the upgrade, and try again")}
	}
	if o.Action == Reach {
		return u.reach(ctx, transport, o.Upload)
	}
	if o.Action == Dump && o.Trial != nil {
		if err := u.reach(ctx, transport, o.Trial); err != nil {
			u.trialFailed = true
			return err
		}
	}
	b := bucket{&renewingTransport{next: transport, reread: u.Reread}, cmp.Or(u.Patience, 2*time.Minute)}
	target := recipe.Target{Store: o.Store, Host: o.Host, Replicas: o.Replicas, Dir: o.Dir, Env: u.Env, Fixed: u.markFixed}
	if o.Action == Check && o.Store.Recipe == datastores.Volume && len(o.Store.Check) > 0 {
		return target.Check(ctx) // The check runs in the component's image, with its usual mounts.
	}
	r, err := recipe.For(target)
	if err != nil {
		return failedError{InvalidOrder, err}
	}
	if o.Action == Fit {
		return u.fit(ctx, r, b)
	}
	if o.Action == Dump && o.Passes != nil && o.Store.Kind() != datastores.Volume { // Read the index before the pause.
		u.base = u.readIndex(ctx, b).chunks
	}
	if o.Turn != nil { // Wait before the login, or its connection might time out.
		if _, err := u.await(ctx, b, o.Turn.URL, Waiting, Others); err != nil {
			return err
		}
		u.stage.Store(nil)
	}
	if _, err := os.Lstat(o.Dir); o.Action == Empty && o.Dir != "" && os.IsNotExist(err) {
		return nil // A refresh empties the records of one-off services, which may never have started.
	}
	if err := u.login(ctx, r, b.patience); err != nil {
		return err
	}
	switch o.Action {
	case Ask:
		return nil
	case Measure:
		return u.checkSpace(ctx)
	case Empty:
		return u.empty(ctx, r)
	case Dump:
		return u.dumpStore(ctx, r, b)
	case Restore:
		if o.Store.Kind() == datastores.Volume {
			return u.restoreVolume(ctx, b)
		}
		err := u.restore(ctx, r, b)
		if noting, ok := r.(recipe.Noter); ok {
			u.note = noting.Note()
		}
		return err
	default:
		if err := r.Check(ctx); err != nil {
			return err
		}
		return target.Check(ctx)
	}
}

func (u *Mover) dumpStore(ctx context.Context, r recipe.Recipe, b bucket) (err error) {
	switch o := u.Order; {
	case o.Passes == nil:
		defer u.weigh(ctx, nil)()
		err = u.dump(ctx, b, r.Dump)
	case o.Store.Kind() == datastores.Volume:
		err = u.dumpVolume(ctx, b)
	default:
		err = u.dumpServer(ctx, r, b)
	}
	if err == nil {
		u.recordDatabaseSize(ctx, r)
	}
	return err
}

// markFixed reports that the dump's point in time is fixed, so the pause may end.
func (u *Mover) markFixed() { u.stage.Store(new(Fixed)) }

// dump uploads the artifact. Compression and encryption run concurrently with write.
func (u *Mover) dump(ctx context.Context, b bucket, write func(context.Context, io.Writer) error) (err error) {
	u.digest, err = u.upload(ctx, b, *u.Order.Upload, u.Order.Key, &u.size, func(encrypted io.Writer) error {
		ctx, cancel := context.WithCancel(ctx)
		out, in := io.Pipe()
		var writing sync.WaitGroup
		writing.Go(func() {
			buffered := bufio.NewWriterSize(in, readahead.BlockSize)
			err := write(ctx, io.MultiWriter(buffered, &u.dataSize))
			if err == nil {
				u.markFixed()
				err = buffered.Flush()
			} else {
				err = fmt.Errorf("%w", err) // A bare io.EOF would look like the end of the dump.
			}
			in.CloseWithError(err)
		})
		defer writing.Wait()
		ahead := readahead.New(out)
		defer ahead.Stop(func() { cancel(); _ = out.Close() })
		compressed := compression.NewWriter(encrypted)
		if err := u.encode(compressed, ahead); err != nil {
			return err
		}
		return compressed.Close()
	})
	return err
}

// upload encrypts and uploads the output of write, and returns the digest of the age file.
func (u *Mover) upload(ctx context.Context, b bucket, to Upload, key string, size *counter, write func(io.Writer) error) (string, error) {
	ctx, cancel := context.WithCancel(ctx)
	parts := newUploader(to, func(url string, part *io.SectionReader, header http.Header) error {
		return b.put(ctx, url, part, header)
	})
	defer parts.release()
	defer cancel()
	digest := sha256.New()
	encrypted, err := bundle.Encrypt(io.MultiWriter(parts, digest, size), key, u.Order.Recipients)
	if err != nil {
		return "", cmp.Or(parts.err, error(failedError{InvalidOrder, err}))
	}
	if err := write(encrypted); err != nil {
		return "", cmp.Or(parts.err, err)
	}
	for _, stage := range []io.Closer{encrypted, parts} {
		if err := stage.Close(); err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(digest.Sum(nil)), nil
}

func (u *Mover) restore(ctx context.Context, r recipe.Recipe, b bucket) error {
	data, err := u.open(ctx, b, u.Order.Download)
	if err != nil {
		return err
	}
	u.changed.Store(true)
	err = r.Restore(ctx, data)
	if errors.Is(err, recipe.ErrUnfit) {
		u.changed.Store(false)
		err = failedError{DoesNotFit, err}
	}
	if err == nil || errors.Is(err, recipe.ErrIncomplete) {
		_, broken := io.Copy(io.Discard, data) // Read to the end, where the digest is checked.
		err = cmp.Or(broken, err)
	}
	return cmp.Or(data.Close(), err)
}

// An artifact is a reader that downloads, decrypts and decompresses in the background.
type artifact struct {
	io.Reader
	close func() error
}

// Close stops the background work. If the reader has reached a download, decryption or decompression error, Close returns it.
func (a artifact) Close() error { return a.close() }

// open returns the data of one of the order's files. If the file is a delta, it is applied to the order's base.
func (u *Mover) open(ctx context.Context, b bucket, d *Download) (io.ReadCloser, error) {
	data, err := u.openStored(ctx, b, d)
	if err != nil {
		return nil, err
	}
	if d.Patched != nil {
		data = bundle.Patch(ctx, data, func() (io.ReadCloser, error) { return u.openStored(ctx, b, u.Order.Base) }, *d.Patched)
	}
	return artifact{io.TeeReader(data, &u.dataSize), data.Close}, nil
}

func (u *Mover) openStored(ctx context.Context, b bucket, d *Download) (io.ReadCloser, error) {
	ctx, cancel := context.WithCancel(ctx)
	file := &download{open: func(offset int64) (io.ReadCloser, error) { return b.get(ctx, d.URL, offset, d.Size) }}
	plain, err := bundle.Decrypt(io.TeeReader(file, &u.size), d.FileKey, d.Size, d.SHA256)
	if err != nil {
		cancel()
		file.release()
		return nil, err
	}
	decrypted := readahead.New(plain)
	release := func() error {
		decrypted.Stop(cancel)
		file.release()
		return decrypted.Failure()
	}
	decompressed, err := compression.NewReader(decrypted)
	if err != nil {
		return nil, cmp.Or(release(), error(failedError{BundleDamaged, err}))
	}
	ahead := readahead.New(decompressed)
	return artifact{ahead, func() error {
		ahead.Stop(cancel)
		if err := release(); ahead.Failure() != nil {
			return cmp.Or(err, ahead.Failure())
		}
		return nil
	}}, nil
}

type counter struct{ atomic.Int64 }

func (c *counter) Write(b []byte) (int, error) {
	c.Add(int64(len(b)))
	return len(b), nil
}

// retry calls try until it returns again == false, or the given timeout expires.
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
