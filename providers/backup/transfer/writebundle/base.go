package writebundle

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// chooseBases sets each store's base to the full copy that the environment's newest good bundle contains or refers to. If there is any
// problem with that bundle or with a newer one, it sets no base, because a full copy is always correct.
func chooseBases(ctx context.Context, r *reconciliation.Run, e *v1alpha1.EnvironmentExport) {
	last, defective, err := r.Catalog.Choose(ctx, steading.BackupSource{Environment: e.Name})
	if err != nil || len(defective) > 0 || last.Defect() != nil || last.EnvironmentUID != string(e.UID) || !slices.Equal(last.Recipients, r.Catalog.Recipients()) {
		return
	}
	// Use no base if the set of users with access has changed. A download includes the base, which may contain files that were deleted
	// before the environment was shared or handed over.
	if !slices.Equal(catalog.PeopleOf(last.Manifest).Invited(), r.Claim.Spec.Invited()) {
		return
	}
	for _, a := range last.Artifacts {
		full := last.FullCopy(a)
		i := slices.IndexFunc(e.Stores, func(s v1alpha1.StoreProgress) bool { return s.StoreReference == catalog.StoreOf(a) })
		outgrown := a.IsDelta() && a.Size > full.Size/2
		if i >= 0 && full.Index != nil && !outgrown && r.Status.Now.Sub(full.CreatedAt) < r.Catalog.Config.FullEvery.Duration() {
			e.Stores[i].Base = full.Bundle
		}
	}
}

// baseOf returns the full copy in an earlier bundle that a store refers to.
func baseOf(ctx context.Context, c *catalog.Catalog, s v1alpha1.StoreProgress) (*bundle.Bundle, bundle.Artifact, error) {
	b, err := c.Bundle(ctx, s.Base)
	if err != nil {
		return nil, bundle.Artifact{}, err
	}
	for _, a := range b.Artifacts {
		if full := b.FullCopy(a); catalog.StoreOf(a) == s.StoreReference && full.Index != nil {
			return b, full, nil
		}
	}
	return nil, bundle.Artifact{}, failure.New(steading.ReasonBundleRefused, "bundle %s has no full copy of %s", s.Base, s.Describe())
}

func copiedAhead(s v1alpha1.StoreProgress) bool { return s.Ahead != nil && s.Ahead.Size > 0 }

// addLayers adds a store's base and index to its artifact.
func addLayers(ctx context.Context, c *catalog.Catalog, s v1alpha1.StoreProgress, a *bundle.Artifact) error {
	beside := func(f *v1alpha1.StoredFile, path string) *bundle.Artifact {
		if f == nil {
			return nil
		}
		return &bundle.Artifact{Kind: s.Kind, Component: s.Component, Name: s.Name, Path: path, Size: f.Size, DataSize: f.DataSize, SHA256: f.SHA256}
	}
	switch index := beside(s.Index, bundle.IndexPath(a.Path)); {
	case copiedAhead(s):
		a.Base = beside(s.Ahead, bundle.BasePath(a.Path))
		a.Base.Index = index
	case s.Base != "":
		_, full, err := baseOf(ctx, c, s)
		a.Base = &full
		return err
	default:
		a.Index = index
	}
	return nil
}
