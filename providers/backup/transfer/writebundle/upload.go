package writebundle

import (
	"context"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A timing selects when a data store is copied. With the zero value, the store is copied after the previous store.
type timing int

const (
	// withHomePod starts the data store's backup pod together with the home's backup pod, before the pause.
	withHomePod timing = iota + 1
	// aheadOfPause copies a volume while it is in use, as the base of a later copy.
	aheadOfPause
)

// An upload is the job that copies one store into the bundle.
type upload struct {
	Writer
	store  v1alpha1.StoreProgress
	timing timing
}

func pathOf(s v1alpha1.StoreProgress) string { return bundle.Path(s.Kind, s.Component, s.Name) }

func (u upload) key() string {
	if u.timing == aheadOfPause {
		return bundle.Key(u.Export.Bundle, bundle.BasePath(pathOf(u.store)))
	}
	return bundle.Key(u.Export.Bundle, pathOf(u.store))
}

func (u upload) indexKey() string {
	return bundle.Key(u.Export.Bundle, bundle.IndexPath(pathOf(u.store)))
}

func (u upload) doing() string {
	switch {
	case u.timing == aheadOfPause:
		return "copying " + u.store.Describe() + " ahead of the pause"
	case u.Mode == Safety:
		return "making a safety copy of " + u.store.Describe()
	default:
		return "exporting " + u.store.Describe()
	}
}

func (u upload) job(ctx context.Context) reconciliation.Job {
	return reconciliation.Job{
		Action: mover.Dump, Store: u.Inventory().Find(u.store.StoreReference), Doing: u.doing(), Beside: u.timing == withHomePod,
		Sign: func(o *mover.Order, secret map[string][]byte) error { return u.sign(ctx, o, secret) },
	}
}

// take starts the mover, unless it is already running, and completes its uploads once it is done.
func (u upload) take(ctx context.Context) (mover.Report, error) {
	job := u.job(ctx)
	report, err := u.Task.Take(ctx, job)
	if err != nil && u.inPasses(u.store) && !report.TrialFailed {
		return report, u.RetryInFull(err)
	}
	if err != nil || !report.Done {
		return report, err
	}
	secret, err := u.Task.OrderSecret(ctx, job)
	if err != nil {
		return report, err
	}
	if u.testsBucket() {
		u.Task.AbortTrial(ctx, secret)
	}
	// Two uploads may stay empty, and are then aborted. The copy ahead of the pause is uploaded only if no earlier copy is suitable. The
	// index is uploaded only for a full copy.
	if err := u.complete(ctx, u.key(), string(secret[uploadKey]), report.Size, u.timing == aheadOfPause); err != nil {
		return report, err
	}
	return report, u.complete(ctx, u.indexKey(), string(secret[indexUploadKey]), report.Volume.Index.Size, true)
}

func (u upload) complete(ctx context.Context, key, id string, size int64, optional bool) error {
	switch {
	case id == "" && size == 0:
		return nil
	case optional && size == 0:
		return u.Catalog.Bucket.Abort(ctx, key, id)
	default:
		return u.Catalog.Bucket.Complete(ctx, key, id, size)
	}
}

// sign adds the presigned URLs and the recipients to the mover's order.
func (u upload) sign(ctx context.Context, o *mover.Order, secret map[string][]byte) (err error) {
	store := u.Catalog.Bucket
	switch {
	case u.Mode == Incremental:
		o.Passes, err = u.passes(ctx, secret)
		if err != nil {
			return err
		}
	case u.store.Kind == datastores.Volume: // The mover then tolerates and reports the writes of a workload that keeps running.
		o.Passes = &mover.Passes{}
	}
	if u.timing == withHomePod && !u.store.WithHome {
		url, err := store.PresignGet(ctx, u.signalKey(), u.Task.URLTTL())
		if err != nil {
			return err
		}
		o.Turn = &mover.Download{URL: url}
	}
	if u.testsBucket() {
		o.Trial, err = store.BeginTrial(ctx, u.Tenant(), u.Task.URLTTL())
		if err != nil {
			return err
		}
	}
	id, err := store.Begin(ctx, u.key())
	if err != nil {
		return err
	}
	if u.copiesExcluded() && u.store.Kind == datastores.Volume {
		o.Store.Options = nil
	}
	room := u.Inventory().Find(u.store.StoreReference).Capacity
	if u.Live(u.store) {
		room *= 2 // A file that changes during the copy is archived twice.
	}
	secret[uploadKey] = []byte(id)
	o.Key = u.key()
	o.Recipients = u.Catalog.Recipients()
	o.Upload, err = store.PresignParts(ctx, u.key(), id, room, u.Task.URLTTL())
	return err
}

// testsBucket reports whether the mover tests the bucket first. The pause waits for these movers, so a failure causes no downtime.
func (u upload) testsBucket() bool { return u.timing == aheadOfPause || u.IsLiveHome(u.store) }

// copiesExcluded reports whether the bundle includes the files that a volume's option exclude matches. A restore and a move both remove
// those files afterwards.
func (u upload) copiesExcluded() bool { return u.Mode == Safety || move.RecordOf(u.Owner) != nil }

// passes returns the mover's settings for a store that may be in use, or that has an earlier copy.
func (u upload) passes(ctx context.Context, secret map[string][]byte) (*mover.Passes, error) {
	store := u.Catalog.Bucket
	since, err := u.since(ctx)
	if err != nil {
		return nil, err
	}
	p := &mover.Passes{Since: since, Ahead: u.timing == aheadOfPause, Insist: u.store.Ahead != nil}
	if u.IsLiveHome(u.store) || u.store.WithHome {
		p.Signal, err = store.PresignGet(ctx, u.signalKey(), u.Task.URLTTL())
		if err != nil {
			return nil, err
		}
	}
	if !u.Indexed() || copiedAhead(u.store) {
		return p, nil
	}
	p.IndexKey = u.indexKey()
	id, err := store.Begin(ctx, p.IndexKey)
	if err != nil {
		return nil, err
	}
	secret[indexUploadKey] = []byte(id)
	p.Index, err = store.PresignParts(ctx, p.IndexKey, id, 0, u.Task.URLTTL())
	return p, err
}

// since returns the index that the mover uses to detect changes in the store, or nil.
func (u upload) since(ctx context.Context) (*mover.Download, error) {
	switch s := u.store; {
	case copiedAhead(s) && s.Index != nil:
		key, err := u.Catalog.Keys.UnsealedFileKey(ctx, u.Catalog.Bucket, u.indexKey())
		if err != nil {
			return nil, err
		}
		url, err := u.Catalog.Bucket.PresignGet(ctx, u.indexKey(), u.Task.URLTTL())
		return &mover.Download{URL: url, FileKey: key, Size: s.Index.Size, SHA256: s.Index.SHA256}, err
	case s.Base != "":
		index, err := u.indexOfBase(ctx)
		if !bundle.Lost(err) { // Only a backup reads an index, so nothing else detects its loss. The mover then takes a full copy.
			return index, err
		}
	}
	return nil, nil //nolint:nilnil // nil means that the store has no earlier index.
}

func (u upload) indexOfBase(ctx context.Context) (*mover.Download, error) {
	b, full, err := baseOf(ctx, u.Catalog, u.store)
	if err != nil {
		return nil, err
	}
	return u.Link(ctx, b, *full.Index)
}
