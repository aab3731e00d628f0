// Package secrets copies Secrets into and out of a bundle: the Secrets that a claim names, and the Secrets that charts have rendered.
package secrets

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/run"
)

// Save adds the objects that the claim names to a bundle, and then the Secrets that charts have rendered. Earlier versions read only the
// first of the two artifacts.
func Save(ctx context.Context, r *run.Run, m *bundle.Manifest) error {
	if err := saveNamed(ctx, r, m); err != nil {
		return err
	}
	return saveOfCharts(ctx, r, m)
}

func put(ctx context.Context, r *run.Run, m *bundle.Manifest, name string, plain []byte) error {
	a := bundle.Artifact{Kind: catalog.SecretsKind, Name: name, Path: bundle.Path(catalog.SecretsKind, "", name)}
	a, err := bundle.PutArtifact(ctx, r.Catalog.Bucket, m.ID, a, m.Recipients, plain)
	m.Artifacts = append(m.Artifacts, a)
	return err
}

// read returns nil if the bundle has no such artifact.
func read(ctx context.Context, b *bundle.Bundle, name string) ([]byte, error) {
	i := slices.IndexFunc(b.Artifacts, func(a bundle.Artifact) bool { return a.Kind == catalog.SecretsKind && a.Name == name })
	if i < 0 {
		return nil, nil
	}
	return b.ReadArtifact(ctx, b.Artifacts[i])
}
