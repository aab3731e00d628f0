package docker

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"io"
	"slices"
	"strings"

	"github.com/steading-dev/steading/internal/pullsecret"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/jsonstream"
	"github.com/moby/moby/api/types/registry"
	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
	"github.com/steading-dev/steading/providers/engine/imagename"
)

// Build builds an image with docker's classic builder. It always pulls the base images, and uses no cache.
func (e *Engine) Build(ctx context.Context, b engine.Build, log io.Writer) error {
	if err := imagename.Check(b.Names); err != nil {
		return err
	}
	o := moby.ImageBuildOptions{
		Tags: b.Names, NoCache: true, PullParent: true, Remove: true, ForceRemove: true,
		BuildArgs: map[string]*string{}, AuthConfigs: map[string]registry.AuthConfig{},
	}
	for name, value := range b.Args {
		o.BuildArgs[name] = &value
	}
	for key := range b.Logins { // Reduce keys to hosts: the builder supports no paths or wildcards.
		host := pullsecret.HostOf(key)
		login := b.Logins.For(host, "")[0]
		if host == pullsecret.DockerHub {
			host = "https://index.docker.io/v1/" // The daemon's key for Docker Hub.
		}
		o.AuthConfigs[host] = registry.AuthConfig{Username: login.Username, Password: login.Password}
	}
	got, err := e.api.ImageBuild(ctx, b.Context, o)
	if err == nil {
		defer got.Body.Close() //nolint:errcheck // The body is only read.
		err = cmp.Or(follow(json.NewDecoder(got.Body), log), ctx.Err())
	}
	return failure(ctx, err, "build the image")
}

func follow(messages *json.Decoder, log io.Writer) error {
	for {
		var m jsonstream.Message
		switch err := messages.Decode(&m); {
		case errors.Is(err, io.EOF):
			return nil
		case err != nil:
			return err
		case m.Error != nil:
			return m.Error
		}
		if _, err := io.WriteString(log, m.Stream); err != nil {
			return err
		}
	}
}

// Commit saves a container as an image, with the container's command. Its environment variables, which may be secrets, are reset to those
// of the original image.
func (e *Engine) Commit(ctx context.Context, id string, names []string) error {
	if err := imagename.Check(names); err != nil {
		return err
	}
	c, err := e.inspect(ctx, id)
	if err != nil {
		return err
	}
	base, err := e.api.ImageInspect(ctx, c.Image)
	if err != nil {
		return failure(ctx, err, "inspect the container's image")
	}
	config := &container.Config{Labels: labelsOf(engine.Ref{})}
	if base.Config != nil {
		config.Env = base.Config.Env
	}
	for _, v := range c.Config.Env { // Blank the other variables, or Docker copies them into the image.
		name, _, _ := strings.Cut(v, "=")
		if !slices.ContainsFunc(config.Env, func(v string) bool { return strings.HasPrefix(v, name+"=") }) {
			config.Env = append(config.Env, name+"=")
		}
	}
	image, err := e.api.ContainerCommit(ctx, id, moby.ContainerCommitOptions{Reference: names[0], Config: config})
	if err != nil {
		return failure(ctx, err, "commit the container")
	}
	for _, name := range names[1:] {
		if _, err := e.api.ImageTag(ctx, moby.ImageTagOptions{Source: image.ID, Target: name}); err != nil {
			return failure(ctx, err, "tag the image as "+name)
		}
	}
	return nil
}
