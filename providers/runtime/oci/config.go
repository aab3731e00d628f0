package oci

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
)

// Config reads the configuration of the image with the given digest. For an index it reads the first Linux image, since commands and
// volumes are the same across architectures.
func (c Client) Config(ctx context.Context, repository, digest string) (v1.Config, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout())
	defer cancel()
	repo, err := c.repository(repository)
	if err != nil {
		return v1.Config{}, err
	}
	var file *v1.ConfigFile
	err = c.read(ctx, repo, maxManifest, func(s *session) (err error) {
		file, err = s.config(ctx, repo, digest)
		return err
	})
	observe(operationProbe, err)
	if err != nil {
		return v1.Config{}, fmt.Errorf("cannot read the configuration of %s@%s: %w", repository, digest, explain(err))
	}
	return file.Config, nil
}

func (s *session) config(ctx context.Context, repo name.Repository, digest string) (*v1.ConfigFile, error) {
	m, err := s.manifest(ctx, repo, digest)
	if err == nil && m.mediaType.IsIndex() {
		m, err = s.forLinux(ctx, repo, m)
	}
	if err != nil {
		return nil, err
	}
	image, err := v1.ParseManifest(bytes.NewReader(m.body))
	if err != nil {
		return nil, err
	}
	raw, err := s.blob(ctx, repo, image.Config)
	if err != nil {
		return nil, err
	}
	return v1.ParseConfigFile(bytes.NewReader(raw))
}

func (s *session) forLinux(ctx context.Context, repo name.Repository, m *manifest) (*manifest, error) {
	index, err := v1.ParseIndexManifest(bytes.NewReader(m.body))
	if err != nil {
		return nil, err
	}
	i := slices.IndexFunc(index.Manifests, func(d v1.Descriptor) bool { return d.Platform != nil && d.Platform.OS == "linux" })
	if i < 0 {
		return nil, errors.New("the index has no image for Linux")
	}
	return s.manifest(ctx, repo, index.Manifests[i].Digest.String())
}
