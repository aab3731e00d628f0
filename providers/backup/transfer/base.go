package transfer

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
)

// indexed reports whether this run's full copies get an index. It takes a file key to use one, so the platform has to be a recipient.
func (r *run) indexed() bool {
	return r.kind == v1alpha1.TenantExportKind && slices.Contains(r.catalog.Recipients(), r.catalog.Keys.Recipient())
}

// chooseBases lets volumes refer to the full copies that the environment's newest bundle has or refers to. Whatever is wrong with
// that bundle, a full copy is right.
func (r *run) chooseBases(ctx context.Context, e *v1alpha1.EnvironmentExport) {
	if !r.thrifty() || !r.indexed() {
		return
	}
	last, err := r.catalog.Find(ctx, steading.BackupSource{Environment: e.Name})
	if err != nil || last.EnvironmentUID != string(e.UID) || !slices.Equal(last.Recipients, r.catalog.Recipients()) {
		return
	}
	for _, a := range last.Artifacts {
		full := last.FullCopy(a)
		i := slices.IndexFunc(e.Stores, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == catalog.StoreOf(a) })
		if i >= 0 && full.Index != nil && r.now.Sub(full.CreatedAt) < r.catalog.Config.FullEvery.Duration() {
			e.Stores[i].Base = full.Bundle
		}
	}
}

// baseOf returns the full copy in an earlier bundle that a store refers to.
func (r *run) baseOf(ctx context.Context, s v1alpha1.StoreProgress) (*bundle.Bundle, bundle.Artifact, error) {
	b, err := r.catalog.Bundle(ctx, s.Base)
	if err != nil {
		return nil, bundle.Artifact{}, err
	}
	for _, a := range b.Artifacts {
		if full := b.FullCopy(a); catalog.StoreOf(a) == s.StoreReference && full.Index != nil {
			return b, full, nil
		}
	}
	return nil, bundle.Artifact{}, fail(steading.ReasonBundleRefused, "bundle %s has no full copy of %s", s.Base, s.Describe())
}

func copiedAhead(s v1alpha1.StoreProgress) bool { return s.Ahead != nil && s.Ahead.Size > 0 }

// since returns the index by which a unit tells what has changed in a store, or nil.
func (r *run) since(ctx context.Context, id string, s v1alpha1.StoreProgress) (d *mover.Download, err error) {
	switch {
	case copiedAhead(s) && s.Index != nil:
		key := bundle.Key(id, bundle.IndexPath(pathOf(s)))
		d = &mover.Download{Size: s.Index.Size, SHA256: s.Index.SHA256}
		if d.FileKey, err = r.catalog.Keys.UnsealedFileKey(ctx, r.catalog.Bucket, key); err == nil {
			d.URL, err = r.catalog.Bucket.PresignGet(ctx, key, r.urlLife())
		}
		return d, err
	case s.Base != "":
		b, full, err := r.baseOf(ctx, s)
		if err != nil {
			return nil, err
		}
		return r.link(ctx, b, *full.Index)
	default:
		return nil, nil //nolint:nilnil // There is none.
	}
}

// link lets a unit read one file of a bundle.
func (r *run) link(ctx context.Context, b *bundle.Bundle, a bundle.Artifact) (d *mover.Download, err error) {
	d = &mover.Download{Size: a.Size, SHA256: a.SHA256, Amended: a.Amended}
	if d.FileKey, err = b.FileKey(ctx, a); err == nil {
		d.URL, err = r.catalog.Bucket.PresignGet(ctx, b.KeyOf(a), r.urlLife())
	}
	return d, err
}

// download completes the order that restores an artifact.
func (r *run) download(ctx context.Context, b *bundle.Bundle, a bundle.Artifact, o *mover.Order) (err error) {
	o.Key = b.KeyOf(a)
	if o.Download, err = r.link(ctx, b, a); err == nil && a.Base != nil {
		o.Base, err = r.link(ctx, b, *a.Base)
	}
	return err
}

func pathOf(s v1alpha1.StoreProgress) string { return bundle.Path(s.Kind, s.Component, s.Name) }

// layer adds a store's base and index to its artifact.
func (r *run) layer(ctx context.Context, s v1alpha1.StoreProgress, a *bundle.Artifact) error {
	beside := func(f *v1alpha1.StoredFile, path string) *bundle.Artifact {
		if f == nil {
			return nil
		}
		return &bundle.Artifact{Kind: s.Kind, Component: s.Component, Name: s.Name, Path: path, Size: f.Size, DataSize: f.DataSize, SHA256: f.SHA256}
	}
	a.Amended, a.WholeDataSize = s.Amended, s.WholeDataSize
	switch index := beside(s.Index, bundle.IndexPath(a.Path)); {
	case copiedAhead(s):
		a.Base = beside(s.Ahead, bundle.BasePath(a.Path))
		a.Base.Index = index
	case s.Base != "":
		_, full, err := r.baseOf(ctx, s)
		a.Base = &full
		return err
	default:
		a.Index = index
	}
	return nil
}
