package process

import (
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/partial"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/static"
	"github.com/google/go-containerregistry/pkg/v1/types"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// BundleType is the media type of a root filesystem bundle, and of its only layer, a tar archive of the root filesystem. The format comes
// from the eru project.
const BundleType = "application/vnd.eru.process.bundle.v1+tar"

// Push uploads an image as a root filesystem bundle ([BundleType]).
func (e *Engine) Push(ctx context.Context, image string, logins engine.Logins) error {
	return registryError(ctx, "push", image, e.push(ctx, image, logins))
}

func (e *Engine) push(ctx context.Context, name string, logins engine.Logins) error {
	ctx, cancel := context.WithCancel(ctx) // Cancels the export if the registry already has the layer.
	defer cancel()
	ref, options, err := e.locate(ctx, name, logins)
	if err != nil {
		return err
	}
	image, err := e.findImage(ctx, name)
	if err != nil {
		return err
	}
	config, files, err := e.export(ctx, image)
	if err != nil {
		return err
	}
	var blobs [2]*v1.Descriptor
	for i, blob := range []v1.Layer{config, files} {
		if err := remote.WriteLayer(ref.Context(), blob, options...); err != nil {
			return err
		}
		if blobs[i], err = partial.Descriptor(blob); err != nil {
			return err
		}
	}
	blobs[1].Annotations = map[string]string{"org.opencontainers.image.title": "bundle.tar"} // oras pulls only layers with a title.
	manifest, err := json.Marshal(v1.Manifest{
		SchemaVersion: 2, MediaType: types.OCIManifestSchema1, ArtifactType: BundleType, Config: *blobs[0], Layers: []v1.Descriptor{*blobs[1]},
	})
	if err != nil {
		return err
	}
	if err := remote.Put(ref, rawManifest(manifest), options...); err != nil {
		return err
	}
	pushed := engine.Image{ID: image.ID, Digests: []string{fmt.Sprintf("sha256:%x", sha256.Sum256(manifest))}}
	return e.do(ctx, wire.Request{Op: wire.Tag, Image: wire.Image{Image: pushed}})
}

// export returns the two blobs of an image's root filesystem bundle: its configuration and its files.
func (e *Engine) export(ctx context.Context, image wire.Image) (config, files v1.Layer, err error) {
	conn, err := e.connection(ctx)
	if err != nil {
		return nil, nil, err
	}
	request := wire.Request{Op: wire.Export, Name: image.ID}
	a := &archive{reopen: func() (io.ReadCloser, error) { return e.download(ctx, request, &wire.Blob{}) }}
	if a.first, err = e.download(ctx, request, &a.blob); err != nil {
		return nil, nil, err
	}
	context.AfterFunc(ctx, func() { _ = a.first.Close() })
	digest, err := a.Digest()
	if err != nil {
		return nil, nil, err
	}
	text, err := json.Marshal(imageConfig{"linux", conn.architecture, image.Config, v1.RootFS{Type: "layers", DiffIDs: []v1.Hash{digest}}})
	return static.NewLayer(text, types.OCIConfigJSON), a, err
}

// An archive is a layer that the node packs while it is read.
type archive struct {
	blob   wire.Blob
	first  io.ReadCloser
	opened bool
	reopen func() (io.ReadCloser, error)
}

func (a *archive) Digest() (v1.Hash, error)             { return v1.NewHash(a.blob.Digest) }
func (a *archive) DiffID() (v1.Hash, error)             { return a.Digest() }
func (a *archive) Size() (int64, error)                 { return a.blob.Size, nil }
func (*archive) MediaType() (types.MediaType, error)    { return BundleType, nil }
func (a *archive) Uncompressed() (io.ReadCloser, error) { return a.Compressed() }

func (a *archive) Compressed() (io.ReadCloser, error) {
	if a.opened {
		return a.reopen()
	}
	a.opened = true
	return a.first, nil
}

type rawManifest []byte

func (m rawManifest) RawManifest() ([]byte, error)      { return m, nil }
func (rawManifest) MediaType() (types.MediaType, error) { return types.OCIManifestSchema1, nil }
