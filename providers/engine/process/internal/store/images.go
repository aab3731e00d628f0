package store

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/process/internal/wire"
)

// An Index maps the IDs of a node's images to the images. It lists only images whose files are complete.
type Index map[string]*wire.Image

// ImageFolder returns the directory with an image's files, which all workloads of that image share.
func (r Root) ImageFolder(id string) string { return r.Path("images", shortHash(id)) }

// Images reads the index.
func (r Root) Images() (Index, error) {
	index := Index{}
	if err := Load(r.Path("images", "index.json"), &index); !errors.Is(err, fs.ErrNotExist) {
		return index, err
	}
	return index, nil
}

// LockImages locks the image index, and blocks changes to it until unlock is called.
func (r Root) LockImages(ctx context.Context) (unlock func(), err error) {
	return r.Lock(ctx, "images")
}

// UpdateImages calls change with the image index while holding its lock, and then saves the index.
func (r Root) UpdateImages(ctx context.Context, change func(Index) error) error {
	unlock, err := r.LockImages(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	index, err := r.Images()
	if err != nil {
		return err
	}
	if err := change(index); err != nil {
		return err
	}
	return Save(r.Path("images", "index.json"), index)
}

// Image finds an image by ID or name.
func (r Root) Image(name string) (*wire.Image, error) {
	index, err := r.Images()
	if err != nil {
		return nil, err
	}
	return index.Find(name)
}

// Find finds an image by ID or name. A digest matches only if the image also has a name in the same repository.
func (x Index) Find(name string) (*wire.Image, error) {
	repository, digest, _ := strings.Cut(name, "@")
	tagged := func(n string) bool { return strings.HasPrefix(n, repository+":") }
	for id, image := range x {
		if id == name || slices.Contains(image.Names, name) || slices.Contains(image.Digests, digest) && slices.ContainsFunc(image.Names, tagged) {
			return image, nil
		}
	}
	return nil, fmt.Errorf("image %s: %w", name, engine.ErrNotFound)
}

// Tag adds the given image's names and digests to the indexed image with the same ID. It removes these names from all other images.
func (x Index) Tag(add engine.Image) error {
	image, err := x.Find(add.ID)
	if err != nil {
		return err
	}
	x.Untag(add.Names...)
	image.Names, image.Digests = union(image.Names, add.Names), union(image.Digests, add.Digests)
	return nil
}

// Untag removes the given names from all images.
func (x Index) Untag(names ...string) {
	for _, image := range x {
		image.Names = slices.DeleteFunc(image.Names, func(n string) bool { return slices.Contains(names, n) })
	}
}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}
