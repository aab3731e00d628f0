package engine

import (
	"archive/tar"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"slices"

	"github.com/steading-dev/steading/internal/pullsecret"
)

// An Image that a node has.
type Image struct {
	ID string
	// Names are in the normalized form of package imagename.
	Names []string
	// Digests are the image's digests in registries, as sha256:hex.
	Digests []string
	// Entrypoint and Cmd come from the image's configuration. Only [Images.Image] has to set them.
	Entrypoint, Cmd []string `json:",omitempty"`
}

// A Build describes an image to build.
type Build struct {
	// Context is a tar archive with a Dockerfile at its top.
	Context io.Reader
	Names   []string
	Args    map[string]string
	Logins  Logins
}

// A Login to a registry.
type Login = pullsecret.Login

// Logins holds the credentials for registries. An engine uses the first login that matches an image.
type Logins = pullsecret.Logins

// BuildContext returns a [Build.Context] that contains the given files, which map paths to content.
func BuildContext(files map[string]string) (io.Reader, error) {
	archive := &bytes.Buffer{}
	w := tar.NewWriter(archive)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !fs.ValidPath(name) || name == "." {
			return nil, fmt.Errorf("%w: %q is not a path within the build context", ErrInvalid, name)
		}
		err := w.WriteHeader(&tar.Header{Name: name, Size: int64(len(files[name])), Mode: 0o644})
		if err == nil {
			_, err = io.WriteString(w, files[name])
		}
		if err != nil {
			return nil, fmt.Errorf("cannot pack %q: %w", name, err)
		}
	}
	return archive, w.Close()
}
