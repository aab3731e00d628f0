package docker

import (
	"cmp"
	"context"
	"strings"

	"github.com/moby/moby/api/pkg/authconfig"
	"github.com/moby/moby/api/types/registry"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

// Image inspects an image.
func (e *Engine) Image(ctx context.Context, name string) (engine.Image, error) {
	if _, err := imagename.Parse(name); err != nil { // Validate: the client puts the name into a URL path unescaped.
		return engine.Image{}, err
	}
	got, err := e.api.ImageInspect(ctx, name)
	image := imageOf(got.ID, got.RepoTags, got.RepoDigests)
	if got.Config != nil {
		image.Entrypoint, image.Cmd = got.Config.Entrypoint, got.Config.Cmd
	}
	return image, failure(ctx, err, "inspect image "+name)
}

// ListImages lists the daemon's images.
func (e *Engine) ListImages(ctx context.Context) (all []engine.Image, _ error) {
	got, err := e.api.ImageList(ctx, moby.ImageListOptions{})
	for _, i := range got.Items {
		all = append(all, imageOf(i.ID, i.RepoTags, i.RepoDigests))
	}
	return all, failure(ctx, err, "list images")
}

func imageOf(id string, tags, digests []string) engine.Image {
	image := engine.Image{ID: id}
	for _, tag := range tags {
		if name, err := imagename.Parse(tag); err == nil { // This skips the tag <none>.
			image.Names = append(image.Names, name.String())
		}
	}
	for _, pinned := range digests {
		if _, digest, _ := strings.Cut(pinned, "@"); digest != "<none>" {
			image.Digests = append(image.Digests, digest)
		}
	}
	return image
}

// RemoteDigest returns an image's digest in its registry, which the daemon queries.
func (e *Engine) RemoteDigest(ctx context.Context, name string, logins engine.Logins) (string, error) {
	auth, err := authFor(name, logins)
	if err != nil {
		return "", err
	}
	got, err := e.api.DistributionInspect(ctx, name, moby.DistributionInspectOptions{EncodedRegistryAuth: auth})
	return string(got.Descriptor.Digest), failure(ctx, err, "look up image "+name)
}

// Pull pulls an image. It also returns errors that are reported in the progress stream.
func (e *Engine) Pull(ctx context.Context, name string, logins engine.Logins) error {
	auth, err := authFor(name, logins)
	if err != nil {
		return err
	}
	progress, err := e.api.ImagePull(ctx, name, moby.ImagePullOptions{RegistryAuth: auth})
	if err == nil {
		defer progress.Close() //nolint:errcheck // Nothing is written through this handle.
		err = cmp.Or(progress.Wait(ctx), ctx.Err())
	}
	return failure(ctx, err, "pull image "+name)
}

// Push uploads an image.
func (e *Engine) Push(ctx context.Context, name string, logins engine.Logins) error {
	auth, err := authFor(name, logins)
	if err != nil {
		return err
	}
	progress, err := e.api.ImagePush(ctx, name, moby.ImagePushOptions{RegistryAuth: auth})
	if err == nil {
		defer progress.Close() //nolint:errcheck // Nothing is written through this handle.
		err = cmp.Or(progress.Wait(ctx), ctx.Err())
	}
	return failure(ctx, err, "push image "+name)
}

// authFor returns the auth header with the credentials for an image's registry only.
func authFor(name string, logins engine.Logins) (string, error) {
	image, err := imagename.Parse(name)
	if err != nil {
		return "", err
	}
	login := imagename.Login(image, logins)
	return authconfig.Encode(registry.AuthConfig{Username: login.Username, Password: login.Password})
}

// RemoveImage removes an image that no container uses.
func (e *Engine) RemoveImage(ctx context.Context, name string) error {
	if _, err := imagename.Parse(name); err != nil { // An image ID passes too: it parses as a name with a tag.
		return err
	}
	_, err := e.api.ImageRemove(ctx, name, moby.ImageRemoveOptions{PruneChildren: true})
	return failure(ctx, err, "remove image "+name)
}

// Prune removes dangling images and the build cache.
func (e *Engine) Prune(ctx context.Context) error {
	if _, err := e.api.ImagePrune(ctx, moby.ImagePruneOptions{}); err != nil {
		return failure(ctx, err, "prune images")
	}
	_, err := e.api.BuildCachePrune(ctx, moby.BuildCachePruneOptions{All: true})
	return failure(ctx, err, "prune the build cache")
}
