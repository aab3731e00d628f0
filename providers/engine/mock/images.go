package mock

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

// imageOf returns a fake image for a name.
func imageOf(name string) (engine.Image, error) {
	named, err := imagename.Parse(name)
	if err != nil {
		return engine.Image{}, err
	}
	digest := fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(named.String())))
	return engine.Image{ID: digest, Names: []string{named.String()}, Digests: []string{digest}}, nil
}

// Image returns an image that was pulled or built.
func (e *Engine) Image(ctx context.Context, name string) (engine.Image, error) {
	image, err := imageOf(name)
	if err != nil {
		return image, err
	}
	return image, e.locked(ctx, func() error {
		if _, ok := e.images[image.ID]; !ok {
			return fmt.Errorf("image %s: %w", name, engine.ErrNotFound)
		}
		return nil
	})
}

// ListImages returns the recorded images.
func (e *Engine) ListImages(ctx context.Context) ([]engine.Image, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.Collect(maps.Values(e.images)), ctx.Err()
}

// RemoteDigest returns a digest derived from the name, without querying a registry.
func (*Engine) RemoteDigest(ctx context.Context, name string, _ engine.Logins) (string, error) {
	image, err := imageOf(name)
	return image.ID, cmp.Or(err, ctx.Err())
}

// Pull records an image.
func (e *Engine) Pull(ctx context.Context, name string, _ engine.Logins) error {
	return e.add(ctx, name)
}

// Push uploads nothing.
func (e *Engine) Push(ctx context.Context, name string, _ engine.Logins) error {
	_, err := e.Image(ctx, name)
	return err
}

// RemoveImage removes a recorded image.
func (e *Engine) RemoveImage(ctx context.Context, name string) error {
	image, err := imageOf(name)
	if err != nil {
		return err
	}
	return e.locked(ctx, func() error {
		id := cmp.Or(e.images[name].ID, e.images[image.ID].ID)
		if id == "" {
			return fmt.Errorf("image %s: %w", name, engine.ErrNotFound)
		}
		for _, w := range e.byID {
			if w.image == id {
				return fmt.Errorf("image %s is in use: %w", name, engine.ErrConflict)
			}
		}
		delete(e.images, id)
		return nil
	})
}

// Prune does nothing, because every image has a name.
func (*Engine) Prune(ctx context.Context) error { return ctx.Err() }

// Build records an image for each of b.Names, and builds nothing.
func (e *Engine) Build(ctx context.Context, b engine.Build, _ io.Writer) error {
	return e.add(ctx, b.Names...)
}

// Commit records an image for each of the names, and copies no files.
func (e *Engine) Commit(ctx context.Context, id string, names []string) error {
	if err := e.with(ctx, id, func(*workload) error { return nil }); err != nil {
		return err
	}
	return e.add(ctx, names...)
}

func (e *Engine) add(ctx context.Context, names ...string) error {
	if err := imagename.Check(names); err != nil {
		return err
	}
	return e.locked(ctx, func() error {
		for _, name := range names {
			image, _ := imageOf(name)
			e.images[image.ID] = image
		}
		return nil
	})
}
