package local

import (
	"context"
	"fmt"
	"runtime"
	"slices"

	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// PushIndex pushes an image built from this machine's binaries as a multi-architecture index, the way public images are published. All
// entries have the same files, so only the entry for this machine's architecture runs.
func PushIndex(ctx context.Context, to name.Reference, image v1.Image) error {
	config, err := image.ConfigFile()
	if err != nil {
		return fmt.Errorf("cannot push %s: %w", to, err)
	}
	index := mutate.IndexMediaType(empty.Index, types.DockerManifestList)
	for _, architecture := range slices.Compact(slices.Sorted(slices.Values([]string{"amd64", "arm64", runtime.GOARCH}))) {
		own := config.DeepCopy()
		own.Architecture = architecture
		entry, err := mutate.ConfigFile(image, own)
		if err != nil {
			return fmt.Errorf("cannot push %s: %w", to, err)
		}
		index = mutate.AppendManifests(index, mutate.IndexAddendum{Add: entry, Descriptor: v1.Descriptor{Platform: own.Platform()}})
	}
	return remote.WriteIndex(to, index, remote.WithContext(ctx))
}
