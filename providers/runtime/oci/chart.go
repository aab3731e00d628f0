package oci

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// Media types of a Helm chart in an OCI registry.
const (
	chartConfigType types.MediaType = "application/vnd.cncf.helm.config.v1+json"
	chartLayerType  types.MediaType = "application/vnd.cncf.helm.chart.content.v1.tar+gzip"
)

// Resolve returns the manifest digest of a chart version, in the form sha256:... that PullChart accepts.
func (c Client) Resolve(ctx context.Context, repository, version string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, c.timeout())
	defer cancel()
	digest, err := c.resolve(ctx, repository, version)
	observe(operationResolve, err)
	if err != nil {
		return "", fmt.Errorf("cannot resolve chart %s version %s: %w", repository, version, explain(err))
	}
	return digest, nil
}

func (c Client) resolve(ctx context.Context, repository, version string) (string, error) {
	repo, err := c.repository(repository)
	if err != nil {
		return "", err
	}
	// A tag cannot contain "+", so Helm replaces it with "_".
	tag, err := name.NewTag(repo.Name()+":"+strings.ReplaceAll(version, "+", "_"), name.StrictValidation)
	if err != nil {
		return "", err
	}
	var m *manifest
	err = c.read(ctx, repo, maxManifest, func(s *session) (err error) {
		m, err = s.manifest(ctx, repo, tag.TagStr())
		return err
	})
	if err != nil {
		return "", err
	}
	if _, err := chartLayer(m); err != nil {
		return "", err
	}
	return m.digest.String(), nil
}

// PullChart returns the tar+gzip archive of the chart with this manifest digest. Its packed and unpacked sizes are bounded. The slice
// is shared and must not be modified.
func (c Client) PullChart(ctx context.Context, repository, digest string) ([]byte, error) {
	archive, ok := c.Charts.get(digest)
	if ok {
		return archive, nil
	}
	ctx, cancel := context.WithTimeout(ctx, pullTimeout)
	defer cancel()
	archive, err := c.pull(ctx, repository, digest)
	observe(operationPull, err)
	if err != nil {
		return nil, fmt.Errorf("cannot pull chart %s@%s: %w", repository, digest, explain(err))
	}
	if err := checkArchive(archive); err != nil {
		return nil, fmt.Errorf("cannot read chart %s@%s: %w", repository, digest, err)
	}
	c.Charts.put(digest, archive)
	return archive, nil
}

func (c Client) pull(ctx context.Context, repository, digest string) ([]byte, error) {
	repo, err := c.repository(repository)
	if err != nil {
		return nil, err
	}
	if _, err := v1.NewHash(digest); err != nil {
		return nil, err
	}
	var archive []byte
	err = c.read(ctx, repo, maxChart+1, func(s *session) error {
		m, err := s.manifest(ctx, repo, digest)
		if err != nil {
			return err
		}
		layer, err := chartLayer(m)
		if err != nil {
			return err
		}
		archive, err = s.blob(ctx, repo, layer)
		return err
	})
	return archive, err
}

// chartLayer returns the layer of a chart's manifest that holds its archive.
func chartLayer(m *manifest) (v1.Descriptor, error) {
	if !m.mediaType.IsImage() {
		return v1.Descriptor{}, errors.New("the artifact is not a Helm chart but an image index")
	}
	parsed, err := v1.ParseManifest(bytes.NewReader(m.body))
	if err != nil {
		return v1.Descriptor{}, errInvalidManifest
	}
	if parsed.Config.MediaType != chartConfigType {
		return v1.Descriptor{}, fmt.Errorf("the artifact is not a Helm chart: its config is of type %q", parsed.Config.MediaType)
	}
	for _, layer := range parsed.Layers {
		if layer.MediaType != chartLayerType {
			continue
		}
		if layer.Size > maxChart {
			return v1.Descriptor{}, fmt.Errorf("the chart has %d bytes, but the limit is %d", layer.Size, int64(maxChart))
		}
		return layer, nil
	}
	return v1.Descriptor{}, fmt.Errorf("the artifact is not a Helm chart: it has no layer of type %q", chartLayerType)
}

func (s *session) blob(ctx context.Context, repo name.Repository, layer v1.Descriptor) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.base+"/v2/"+repo.RepositoryStr()+"/blobs/"+layer.Digest.String(), nil)
	if err != nil {
		return nil, err
	}
	res, err := s.http.Do(req)
	if err != nil {
		return nil, err
	}
	defer func() { _ = res.Body.Close() }()
	if err := transport.CheckError(res, http.StatusOK); err != nil {
		return nil, err
	}
	archive, err := io.ReadAll(res.Body)
	if err != nil {
		return nil, err
	}
	got, size, err := v1.SHA256(bytes.NewReader(archive))
	if err != nil {
		return nil, err
	}
	if got != layer.Digest || size != layer.Size {
		return nil, fmt.Errorf("the registry served %s (%d bytes) instead of %s (%d bytes)", got, size, layer.Digest, layer.Size)
	}
	return archive, nil
}

// A ChartCache is an LRU cache of chart archives by digest. A nil ChartCache stores nothing.
type ChartCache struct {
	mu       sync.Mutex
	archives map[string][]byte
	order    []string // oldest use first
	size     int
}

// maxCache is the cache's capacity in bytes. This is enough because a platform has only a few charts.
const maxCache = 64 << 20

func (c *ChartCache) get(digest string) ([]byte, bool) {
	if c == nil {
		return nil, false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	archive, ok := c.archives[digest]
	if ok {
		c.touch(digest)
	}
	return archive, ok
}

func (c *ChartCache) put(digest string, archive []byte) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.archives == nil {
		c.archives = map[string][]byte{}
	}
	if _, ok := c.archives[digest]; !ok {
		c.archives[digest] = archive
		c.size += len(archive)
	}
	c.touch(digest)
	for c.size > maxCache && len(c.order) > 1 {
		c.size -= len(c.archives[c.order[0]])
		delete(c.archives, c.order[0])
		c.order = c.order[1:]
	}
}

// touch marks digest as most recently used.
func (c *ChartCache) touch(digest string) {
	c.order = append(slices.DeleteFunc(c.order, func(d string) bool { return d == digest }), digest)
}
