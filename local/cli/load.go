package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

type loadCommand struct {
	Image string `arg:"" help:"A file that docker save wrote, or an image in a registry, which is pulled with docker's credentials."`
}

// Run copies the image into the platform's registry, and prints its name there.
func (c *loadCommand) Run(ctx context.Context, s *state) error {
	if c.Image == "" {
		return errors.New("no image specified: run `make load IMAGE=app.tar` or `make load IMAGE=ghcr.io/you/app:1`")
	}
	report, err := s.status(ctx)
	if err != nil {
		return err
	}
	image, from, err := readImage(ctx, c.Image)
	if err != nil {
		return fmt.Errorf("cannot read image %s: %w", c.Image, err)
	}
	digest, err := image.Digest()
	if err != nil {
		return fmt.Errorf("cannot read image %s: %w", c.Image, err)
	}
	// Include the digest in the tag, so that a rebuilt image gets a new tag. With an unchanged tag, the node would keep using its cached
	// image.
	to, err := name.NewTag(fmt.Sprintf("%s/loaded/%s:%s-%.8s", report.Registry, strings.TrimPrefix(from.RepositoryStr(), "library/"), from.TagStr(), digest.Hex))
	if err != nil {
		return err
	}
	fmt.Fprintf(os.Stderr, "Copying %s. Use the following name as spec.runtime.image:\n", c.Image)
	if err := remote.Write(to, image, remote.WithContext(ctx)); err != nil {
		return fmt.Errorf("cannot copy image %s: %w", c.Image, err)
	}
	fmt.Println(to)
	return nil
}

func readImage(ctx context.Context, source string) (v1.Image, name.Tag, error) {
	if info, err := os.Stat(source); (err == nil && !info.IsDir()) || strings.HasSuffix(source, ".tar") {
		return readArchive(source)
	}
	tag, err := name.NewTag(source)
	if err != nil {
		return nil, tag, errors.New("the argument is neither a file nor an image name with a tag, such as ghcr.io/you/app:1")
	}
	image, err := remote.Image(tag, remote.WithContext(ctx), remote.WithAuthFromKeychain(authn.DefaultKeychain),
		remote.WithPlatform(v1.Platform{OS: "linux", Architecture: runtime.GOARCH}))
	if err != nil {
		return nil, tag, fmt.Errorf("%w; if the image exists only in docker, load the file written by `docker save -o app.tar %s`", err, source)
	}
	return image, tag, nil
}

func readArchive(file string) (v1.Image, name.Tag, error) {
	const hint = "write it with `docker save -o app.tar NAME:TAG`, uncompressed"
	open := func() (io.ReadCloser, error) { return os.Open(file) } //nolint:gosec // The user chooses the file.
	manifest, err := tarball.LoadManifest(open)
	if err != nil {
		return nil, name.Tag{}, fmt.Errorf("%w: %s", err, hint)
	}
	if len(manifest) != 1 || len(manifest[0].RepoTags) == 0 {
		return nil, name.Tag{}, errors.New("the file must contain exactly one tagged image: " + hint)
	}
	tag, err := name.NewTag(manifest[0].RepoTags[0])
	if err != nil {
		return nil, tag, err
	}
	image, err := tarball.Image(open, nil)
	return image, tag, err
}
