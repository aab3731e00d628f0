package process

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// imageConfig holds the fields of an OCI image configuration that this package reads and writes.
type imageConfig struct {
	OS           string      `json:"os"`
	Architecture string      `json:"architecture"`
	Config       wire.Config `json:"config"`
	RootFS       v1.RootFS   `json:"rootfs"`
}

// Pull streams an OCI image or a root filesystem bundle ([BundleType]) to the node, unless the node already has its digest.
func (e *Engine) Pull(ctx context.Context, image string, logins engine.Logins) error {
	return registryError(ctx, "pull", image, e.pull(ctx, image, logins))
}

func (e *Engine) pull(ctx context.Context, name string, logins engine.Logins) error {
	ref, options, err := e.locate(ctx, name, logins)
	if err != nil {
		return err
	}
	conn, err := e.connection(ctx)
	if err != nil {
		return err
	}
	found, err := remote.Get(ref, append(options, remote.WithPlatform(v1.Platform{OS: "linux", Architecture: conn.architecture}))...)
	if err != nil {
		return err
	}
	image := wire.Image{Image: engine.Image{ID: found.Digest.String(), Names: []string{ref.String()}, Digests: []string{found.Digest.String()}}}
	if err := e.do(ctx, wire.Request{Op: wire.Tag, Image: image}); !errors.Is(err, engine.ErrNotFound) {
		return err
	}
	content, err := found.Image()
	if err != nil {
		return err
	}
	manifest, err := content.Manifest()
	if err != nil {
		return err
	}
	if image.Config, err = readConfig(content, manifest.Config, conn.architecture); err != nil {
		return err
	}
	return e.exchange(ctx, wire.Request{Op: wire.Import, Image: image, Layers: len(manifest.Layers)}, func(_ context.Context, stream *wire.Stream) error {
		for _, layer := range manifest.Layers {
			if err := sendLayer(stream, content, layer); err != nil {
				return err
			}
		}
		return nil
	}, nil, nil, nil)
}

func readConfig(image v1.Image, config v1.Descriptor, architecture string) (wire.Config, error) {
	if !config.MediaType.IsConfig() { // A root filesystem bundle may have no configuration.
		return wire.Config{}, nil
	}
	if config.Size < 0 || config.Size > maxConfig {
		return wire.Config{}, fmt.Errorf("the image configuration exceeds %d bytes", maxConfig)
	}
	text, err := image.RawConfigFile()
	if err != nil {
		return wire.Config{}, err
	}
	var c imageConfig
	if err := json.Unmarshal(text, &c); err != nil {
		return wire.Config{}, fmt.Errorf("cannot read the image configuration: %w", err)
	}
	if c.Architecture != "" && c.Architecture != architecture {
		return wire.Config{}, fmt.Errorf("it is built for %q, but the node's architecture is %s", c.Architecture, architecture)
	}
	return c.Config, nil
}

// sendLayer sends a layer to the node as a tar archive. If the layer does not match its digest, the last read fails. The End frame is then
// never sent, so the node does not accept the layer.
func sendLayer(stream *wire.Stream, image v1.Image, d v1.Descriptor) error {
	if !strings.Contains(string(d.MediaType), "tar") {
		return fmt.Errorf("a layer of type %q is not a tar archive", d.MediaType)
	}
	layer, err := image.LayerByDigest(d.Digest)
	if err != nil {
		return err
	}
	blob, err := layer.Compressed()
	if err != nil {
		return err
	}
	defer blob.Close() //nolint:errcheck // Nothing is written through this handle.
	archive, err := decompress(blob)
	if err != nil {
		return err
	}
	defer archive.Close() //nolint:errcheck // Nothing is written through this handle.
	return stream.SendFile(archive)
}
