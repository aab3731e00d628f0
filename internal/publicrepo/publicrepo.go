// Package publicrepo finds out whether an image repository can be read without a credential, before source code is pushed to it.
package publicrepo

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/empty"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/remote/transport"
	"github.com/google/go-containerregistry/pkg/v1/tarball"
)

const timeout = time.Minute

// ErrPublic means that a repository can be read without a credential.
var ErrPublic = errors.New("the repository can be read without a credential, and the image would contain your source code. " +
	"Make the repository private. To publish images on purpose, use the Tenant's registry, and ask an operator to set the Tenant's spec.registry.public")

// Check pushes an empty image with a credential, and returns [ErrPublic] if that image can be read without one. It returns nil only if the
// registry has denied the read. The push is needed because a registry decides a repository's visibility when the first push creates it.
func Check(ctx context.Context, repository name.Repository, credential authn.Authenticator, options ...remote.Option) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	image, err := emptyImage()
	if err != nil {
		return err
	}
	digest, err := image.Digest()
	if err != nil {
		return err
	}
	ref := repository.Digest(digest.String()) // Use no tag, which may be immutable.
	if err := remote.Write(ref, image, slices.Concat(options, []remote.Option{remote.WithContext(ctx), remote.WithAuth(credential)})...); err != nil {
		return fmt.Errorf("cannot push an empty image to check that the repository is private: %w", err)
	}
	public, err := IsReadable(ctx, ref, options...)
	if err != nil {
		return fmt.Errorf("cannot check that the repository is private: %w", err)
	}
	if public {
		return ErrPublic
	}
	return nil
}

// IsReadable reports whether an existing image can be read without a credential. It returns an error if the registry neither serves the
// image nor denies the request.
func IsReadable(ctx context.Context, image name.Reference, options ...remote.Option) (bool, error) {
	_, err := remote.Head(image, slices.Concat(options, []remote.Option{remote.WithContext(ctx), remote.WithAuth(authn.Anonymous)})...)
	denials := []int{http.StatusUnauthorized, http.StatusForbidden, http.StatusNotFound}
	if answer, ok := errors.AsType[*transport.Error](err); ok && slices.Contains(denials, answer.StatusCode) {
		return false, nil
	}
	return err == nil, err
}

// emptyImage returns an image without files. It has a platform and a layer, because some registries reject an image without them.
func emptyImage() (v1.Image, error) {
	base, err := mutate.ConfigFile(empty.Image, &v1.ConfigFile{OS: "linux", Architecture: "amd64", RootFS: v1.RootFS{Type: "layers"}})
	if err != nil {
		return nil, err
	}
	const endOfArchive = 1024 // An empty tar archive is two blocks of zeros.
	layer, err := tarball.LayerFromOpener(func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(make([]byte, endOfArchive))), nil })
	if err != nil {
		return nil, err
	}
	return mutate.AppendLayers(base, layer)
}
