package imageconfig

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/distribution/reference"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"k8s.io/apimachinery/pkg/util/cache"
)

const (
	// timeout is how long the start of an environment waits for a registry's first response.
	timeout = 5 * time.Second
	// configTimeout is how long the start of an environment waits for an image's configuration after the first response. Reading the
	// configuration takes several requests.
	configTimeout = 30 * time.Second
	// skipPeriod is how long a registry is skipped after two consecutive timeouts.
	skipPeriod = 5 * time.Minute
	// cacheTTL is how long an image's configuration is cached.
	cacheTTL = 24 * time.Hour
	// longestCommand is the maximum size of a stored command, in bytes.
	longestCommand = 1024
)

// A Registry queries image registries with one tenant's credentials.
type Registry interface {
	Digest(ctx context.Context, image string) (string, error)
	Config(ctx context.Context, repository, digest string) (v1.Config, error)
}

// A Reader reads [Facts] from registries. It caches the configuration of each digest, because Docker Hub counts reading a configuration as
// a pull.
type Reader struct{ configs, missed, silent *cache.Expiring }

// NewReader returns a Reader with an empty cache.
func NewReader() *Reader {
	return &Reader{configs: cache.NewExpiring(), missed: cache.NewExpiring(), silent: cache.NewExpiring()}
}

// Update merges the registry's data into the known facts. If the lookup fails, it returns the known facts unchanged.
func (r *Reader) Update(ctx context.Context, registry Registry, known Facts) Facts {
	image, err := reference.ParseDockerRef(known.Image)
	if err != nil {
		return known
	}
	host := reference.Domain(image)
	if _, silent := r.silent.Get(host); silent {
		return known
	}
	began := time.Now()
	read, err := r.read(ctx, registry, image, known)
	if err != nil {
		if time.Since(began) >= timeout && ctx.Err() == nil {
			r.recordTimeout(host, began)
		}
		return known
	}
	r.missed.Delete(host)
	// A node may still have the tag's earlier image, so known volumes are retained.
	read.Image = known.Image
	return read.With(known.Volumes)
}

// recordTimeout records that a request to a registry timed out. After two consecutive timeouts, the registry is skipped for skipPeriod.
// Timeouts of concurrent requests count as one.
func (r *Reader) recordTimeout(host string, asked time.Time) {
	stored, _ := r.missed.Get(host)
	if last, found := stored.(time.Time); found && last.Before(asked) {
		r.silent.Set(host, true, skipPeriod)
	}
	r.missed.Set(host, time.Now(), cacheTTL)
}

func (r *Reader) read(ctx context.Context, registry Registry, image reference.Named, known Facts) (Facts, error) {
	digest, err := digestOf(ctx, registry, image)
	if err != nil || digest == known.Digest && known.knowsCommand() { // Reread if the command is unknown: releases before v0.5.0 did not record NoCommand.
		return known, err
	}
	key := image.Name() + "@" + digest
	cached, _ := r.configs.Get(key)
	if f, ok := cached.(Facts); ok {
		return f, nil
	}
	ctx, cancel := context.WithTimeout(ctx, configTimeout)
	defer cancel()
	config, err := registry.Config(ctx, image.Name(), digest)
	if err != nil {
		return Facts{}, err
	}
	f := Facts{Digest: digest, NoCommand: len(config.Entrypoint)+len(config.Cmd) == 0}.With(slices.Collect(maps.Keys(config.Volumes)))
	if len(strings.Join(slices.Concat(config.Entrypoint, config.Cmd), " ")) <= longestCommand {
		f.Entrypoint, f.Cmd = config.Entrypoint, config.Cmd
	}
	_, group, _ := strings.Cut(config.User, ":")
	if _, err := strconv.ParseUint(group, 10, 31); err == nil {
		f.Group = group
	}
	if f.Check() == nil {
		r.configs.Set(key, f, cacheTTL)
	}
	return f, nil
}

func digestOf(ctx context.Context, registry Registry, image reference.Named) (string, error) {
	if pinned, ok := image.(reference.Digested); ok {
		return pinned.Digest().String(), nil
	}
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	return registry.Digest(ctx, image.String())
}
