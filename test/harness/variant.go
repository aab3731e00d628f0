package harness

import (
	"testing"

	"github.com/google/go-containerregistry/pkg/name"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
)

// PushVariant copies the image base to the name image in a plain HTTP registry, adds one environment variable, and returns the new digest.
// If base is empty, it starts from an empty image, which is sufficient for simulated pods.
func PushVariant(t *testing.T, base, image, variable string) string {
	t.Helper()
	check := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	variant := empty.Image
	if base != "" {
		from, err := name.ParseReference(base, name.Insecure)
		check(err)
		variant, err = remote.Image(from, remote.WithContext(t.Context()))
		check(err)
	}
	file, err := variant.ConfigFile()
	check(err)
	config := *file.Config.DeepCopy()
	config.Env = append(config.Env, variable)
	variant, err = mutate.Config(variant, config)
	check(err)
	to, err := name.ParseReference(image, name.Insecure)
	check(err)
	check(remote.Write(to, variant, remote.WithContext(t.Context())))
	digest, err := variant.Digest()
	check(err)
	return digest.String()
}
