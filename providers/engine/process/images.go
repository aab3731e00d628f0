package process

import (
	"context"
	"fmt"
	"maps"
	"slices"

	v1 "github.com/google/go-containerregistry/pkg/v1"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// nameOrID normalizes an image name, and returns an image ID unchanged.
func nameOrID(name string) (string, error) {
	if _, err := v1.NewHash(name); err == nil {
		return name, nil
	}
	named, err := imagename.Parse(name)
	if err != nil {
		return "", err
	}
	return named.String(), nil
}

// Image returns an image that the node has unpacked.
func (e *Engine) Image(ctx context.Context, name string) (engine.Image, error) {
	image, err := e.findImage(ctx, name)
	image.Entrypoint, image.Cmd = image.Config.Entrypoint, image.Config.Cmd
	return image.Image, err
}

func (e *Engine) findImage(ctx context.Context, name string) (wire.Image, error) {
	name, err := nameOrID(name)
	if err != nil {
		return wire.Image{}, err
	}
	return get[wire.Image](ctx, e, wire.Request{Op: wire.FindImage, Name: name})
}

// ListImages returns the node's images, sorted by ID.
func (e *Engine) ListImages(ctx context.Context) ([]engine.Image, error) {
	index, err := get[map[string]engine.Image](ctx, e, wire.Request{Op: wire.ListImages})
	var all []engine.Image
	for _, id := range slices.Sorted(maps.Keys(index)) {
		all = append(all, index[id])
	}
	return all, err
}

// RemoveImage removes a name. The image's files are deleted with its last name.
func (e *Engine) RemoveImage(ctx context.Context, name string) error {
	name, err := nameOrID(name)
	if err != nil {
		return err
	}
	return e.do(ctx, wire.Request{Op: wire.RemoveImage, Name: name})
}

// Prune removes unused images without a name, and the leftovers of interrupted pulls.
func (e *Engine) Prune(ctx context.Context) error { return e.do(ctx, wire.Request{Op: wire.Prune}) }

// Commit creates an image from a workload's files. The workload is frozen during the copy.
func (e *Engine) Commit(ctx context.Context, id string, names []string) error {
	if len(names) == 0 {
		return fmt.Errorf("%w: the image needs a name", engine.ErrInvalid)
	}
	r := wire.Request{Op: wire.Commit, ID: id}
	for _, name := range names {
		named, err := imagename.Parse(name)
		if err != nil {
			return err
		}
		r.Image.Names = append(r.Image.Names, named.String())
	}
	return e.do(ctx, r)
}
