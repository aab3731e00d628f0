package build

import (
	"context"
	"fmt"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"

	"github.com/steading-dev/steading/kubectl/compose"
)

// Digest returns what an image's tag means now. It asks with the logins of docker login.
func Digest(ctx context.Context, image string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	ref, err := name.ParseReference(image)
	if err != nil {
		return "", err
	}
	found, err := remote.Head(ref, asDocker(ctx)...)
	if err != nil {
		return "", err
	}
	return found.Digest.String(), nil
}

// Inspect reads an image's configuration from its registry. Of several platforms it takes the first, since they agree on what is asked.
func Inspect(ctx context.Context, image string) (compose.Image, error) {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	ref, err := name.ParseReference(image)
	if err != nil {
		return compose.Image{}, err
	}
	found, err := remote.Image(ref, append(asDocker(ctx), remote.WithPlatform(v1.Platform{OS: "linux"}))...)
	if err != nil {
		return compose.Image{}, err
	}
	file, err := found.ConfigFile()
	if err != nil {
		return compose.Image{}, fmt.Errorf("cannot read its configuration: %w", err)
	}
	c := file.Config
	return compose.Image{HealthCheck: healthCheckOf(c.Healthcheck), Labels: c.Labels, Entrypoint: c.Entrypoint, Cmd: c.Cmd}, nil
}

func healthCheckOf(h *v1.HealthConfig) *types.HealthCheckConfig {
	if h == nil {
		return nil
	}
	unlessZero := func(d time.Duration) *types.Duration {
		if d <= 0 {
			return nil
		}
		return new(types.Duration(d))
	}
	check := &types.HealthCheckConfig{Test: h.Test, Interval: unlessZero(h.Interval), Timeout: unlessZero(h.Timeout), StartPeriod: unlessZero(h.StartPeriod)}
	if h.Retries > 0 {
		check.Retries = new(uint64(h.Retries))
	}
	return check
}
