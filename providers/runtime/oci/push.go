package oci

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/types"
	"golang.org/x/sync/errgroup"

	"github.com/steading-dev/steading/internal/publicrepo"
)

const (
	// uploadsAtOnce is the number of concurrent layer uploads for one image.
	uploadsAtOnce = 3
	// smallBlob is the size up to which reading a blob is faster than opening another connection to its source.
	smallBlob = 1 << 20
	// maxParts limits the number of layers in an image, and of images in an index.
	maxParts = 256
)

// An Upload is an image, or an index of images, from a source that is not trusted.
type Upload struct {
	Digest string
	// Open returns the blob of a digest.
	Open func(digest string) (io.ReadCloser, error)
	// MaxSize is the maximum total size of the image's blobs, in bytes.
	MaxSize int64
}

// Push writes an image under a tag. It writes to no other repository, and does not fetch any URL that the image references.
func (c Client) Push(ctx context.Context, image string, u Upload) error {
	repo, tag, err := c.tag(image)
	if err != nil {
		return err
	}
	s, err := c.session(ctx, repo, maxManifest)
	if err != nil {
		return explain(err)
	}
	pusher, err := remote.NewPusher(remote.WithAuth(c.pushCredential(repo)), remote.WithTransport(s.guard))
	if err != nil {
		return err
	}
	p := &push{Upload: u, pusher: pusher, left: u.MaxSize}
	return explainPush(p.manifest(ctx, repo.Tag(tag), u.Digest))
}

// CheckPrivate returns an error if a push to the repository would use a credential, and the repository can be read without one. A registry
// that takes pushes without a credential is open on purpose.
func (c Client) CheckPrivate(ctx context.Context, repository string) error {
	repo, err := c.repository(repository)
	if err != nil || c.pushCredential(repo) == authn.Anonymous {
		return err
	}
	s, err := c.session(ctx, repo, maxManifest)
	if err != nil {
		return explain(err)
	}
	return explainPush(publicrepo.Check(ctx, repo, c.pushCredential(repo), remote.WithTransport(s.guard)))
}

func (c Client) pushCredential(repo name.Repository) authn.Authenticator {
	if logins := c.Credentials.For(repo.RegistryStr(), repo.RepositoryStr()); len(logins) > 0 {
		return authn.FromConfig(authn.AuthConfig{Username: logins[0].Username, Password: logins[0].Password})
	}
	return authn.Anonymous
}

func explainPush(err error) error {
	switch {
	case denied(err):
		return errors.New("the registry denied the push: ask the operator to check the Tenant's spec.builds.pushSecretRef")
	case statusOf(err) != 0: // Return the registry's error: it explains the cause, such as a repository that does not exist on ECR.
		return err
	case err != nil:
		return explain(err)
	default:
		return nil
	}
}

type push struct {
	Upload

	pusher *remote.Pusher
	// left is the number of bytes that remain of MaxSize.
	left int64
	// reading serializes the reads of small blobs.
	reading sync.Mutex
}

// manifest pushes the blobs and manifests that a manifest references, and then the manifest itself. Only the tagged manifest may be an
// index.
func (p *push) manifest(ctx context.Context, ref name.Reference, digest string) error {
	m, err := p.read(digest)
	if err != nil {
		return err
	}
	if _, tagged := ref.(name.Tag); !m.Type.IsImage() && (!tagged || !m.Type.IsIndex()) || len(m.Layers)+len(m.Manifests) > maxParts {
		return fmt.Errorf("%s is not an image, or has more than %d parts", digest, maxParts)
	}
	for _, part := range m.Manifests {
		if err := p.manifest(ctx, ref.Context().Digest(part.Digest.String()), part.Digest.String()); err != nil {
			return err
		}
	}
	if m.Type.IsImage() {
		if err := p.blobs(ctx, ref.Context(), append(m.Layers, m.Config)); err != nil {
			return err
		}
	}
	return p.pusher.Put(ctx, ref, m)
}

func (p *push) read(digest string) (*builtManifest, error) {
	blob, err := p.Open(digest)
	if err != nil {
		return nil, err
	}
	defer blob.Close() //nolint:errcheck // The blob is only read, so a failed Close loses no data.
	m := &builtManifest{}
	m.raw, err = io.ReadAll(io.LimitReader(blob, maxManifest))
	if err != nil {
		return nil, err
	}
	if got, _, _ := v1.SHA256(bytes.NewReader(m.raw)); got.String() != digest || json.Unmarshal(m.raw, m) != nil {
		return nil, fmt.Errorf("%s is not an image", digest)
	}
	// Ignore a list of manifests in an image manifest. It has no meaning there, and could cause endless recursion.
	if m.Type.IsImage() {
		m.Manifests = nil
	}
	return m, nil
}

func (p *push) blobs(ctx context.Context, repo name.Repository, all []v1.Descriptor) error {
	for _, d := range all {
		if d.Size < 0 || d.Size > p.left {
			return fmt.Errorf("the image has more than %d bytes", p.MaxSize)
		}
		p.left -= d.Size
	}
	uploads, ctx := errgroup.WithContext(ctx)
	uploads.SetLimit(uploadsAtOnce)
	for _, d := range all {
		uploads.Go(func() error {
			layer, err := partial.CompressedToLayer(builtBlob{described: d, of: p})
			if err != nil {
				return err
			}
			return p.pusher.Upload(ctx, repo, layer)
		})
	}
	return uploads.Wait()
}

// A builtManifest is the manifest of an image or an index. It implements [remote.Taggable].
type builtManifest struct {
	Type      types.MediaType `json:"mediaType"`
	Manifests []v1.Descriptor `json:"manifests"`
	Config    v1.Descriptor   `json:"config"`
	Layers    []v1.Descriptor `json:"layers"`

	raw []byte
}

func (m *builtManifest) RawManifest() ([]byte, error)        { return m.raw, nil }
func (m *builtManifest) MediaType() (types.MediaType, error) { return m.Type, nil }

// A builtBlob is a blob of an Upload. It implements [partial.CompressedLayer]. Its digest is not verified here, because the registry
// verifies it.
type builtBlob struct {
	described v1.Descriptor
	of        *push
}

func (b builtBlob) Digest() (v1.Hash, error)            { return b.described.Digest, nil }
func (b builtBlob) Size() (int64, error)                { return b.described.Size, nil }
func (b builtBlob) MediaType() (types.MediaType, error) { return b.described.MediaType, nil }

func (b builtBlob) Compressed() (io.ReadCloser, error) {
	if b.described.Size > smallBlob {
		return b.open()
	}
	b.of.reading.Lock()
	defer b.of.reading.Unlock()
	blob, err := b.open()
	if err != nil {
		return nil, err
	}
	defer blob.Close() //nolint:errcheck // The blob is only read, so a failed Close loses no data.
	content, err := io.ReadAll(blob)
	return io.NopCloser(bytes.NewReader(content)), err
}

func (b builtBlob) open() (io.ReadCloser, error) {
	blob, err := b.of.Open(b.described.Digest.String())
	if err != nil {
		return nil, err
	}
	return struct {
		io.Reader
		io.Closer
	}{io.LimitReader(blob, b.described.Size), blob}, nil
}
