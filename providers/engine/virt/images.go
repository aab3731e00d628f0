package virt

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/virt/yavirt"
)

var imageName = regexp.MustCompile(`^(\w[\w.-]*/)?\w[\w.-]*(:\w[\w.-]*)?$`)

// fullName validates the name of an image in yavirtd's image hub, and adds the tag "latest" if there is none. The result is also the
// image's ID.
func fullName(name string) (string, error) {
	switch {
	case !imageName.MatchString(name):
		return "", fmt.Errorf("%w: %q is not a valid yavirt image name: use the format [user/]name[:tag]", engine.ErrInvalid, name)
	case strings.Contains(name, ":"):
		return name, nil
	default:
		return name + ":latest", nil
	}
}

// Image returns an image that the host has.
func (e *Engine) Image(ctx context.Context, name string) (engine.Image, error) {
	name, err := fullName(name)
	if err != nil {
		return engine.Image{}, err
	}
	all, err := e.ListImages(ctx)
	if i := slices.IndexFunc(all, func(i engine.Image) bool { return i.ID == name }); i >= 0 {
		return all[i], nil
	}
	return engine.Image{}, cmp.Or(err, fmt.Errorf("image %s: %w", name, engine.ErrNotFound))
}

// ListImages returns the host's images.
func (e *Engine) ListImages(ctx context.Context) ([]engine.Image, error) {
	list, err := e.api.ListImage(ctx, &yavirt.Nothing{})
	var all []engine.Image
	for _, image := range list.GetImages() {
		all = append(all, engine.Image{ID: image.GetName(), Names: []string{image.GetName()}})
	}
	return all, e.failed(ctx, "list the images", err)
}

// Pull makes yavirtd fetch an image from its hub, with yavirtd's own credentials.
func (e *Engine) Pull(ctx context.Context, name string, _ engine.Logins) error {
	name, err := fullName(name)
	if err != nil {
		return err
	}
	_, err = e.api.PullImage(ctx, &yavirt.Image{Name: name})
	return e.failed(ctx, "pull "+name, err)
}

// RemoveImage removes an image. It first checks that no guest uses the image, because yavirtd does not.
func (e *Engine) RemoveImage(ctx context.Context, name string) error {
	image, err := e.Image(ctx, name)
	if err != nil {
		return err
	}
	guests, err := e.guests(ctx, func(engine.Ref) bool { return true })
	if err != nil || slices.ContainsFunc(guests, func(g *yavirt.Guest) bool { return g.GetImage() == image.ID }) {
		return cmp.Or(err, fmt.Errorf("a virtual machine uses image %s: %w", name, engine.ErrConflict))
	}
	_, err = e.api.RemoveImage(ctx, &yavirt.Image{Name: image.ID})
	return e.failed(ctx, "remove "+name, err)
}

// Prune finds nothing to remove, since every image has a name.
func (*Engine) Prune(ctx context.Context) error { return ctx.Err() }
