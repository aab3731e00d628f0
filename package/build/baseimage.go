package build

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/google/go-containerregistry/pkg/authn"
	"github.com/google/go-containerregistry/pkg/name"
	v1 "github.com/google/go-containerregistry/pkg/v1"
	"github.com/google/go-containerregistry/pkg/v1/mutate"
	"github.com/google/go-containerregistry/pkg/v1/remote"
	"github.com/google/go-containerregistry/pkg/v1/types"
)

// imageOnBase builds the default runtime image on top of Options.Base, which provides a shell and tools for interactive use.
func (o Options) imageOnBase(ctx context.Context, p v1.Platform) (v1.Image, error) {
	ref, err := name.ParseReference(o.Base)
	if err != nil {
		return nil, fmt.Errorf("cannot use %q as the base image: %w", o.Base, err)
	}
	base, err := remote.Image(ref, remote.WithContext(ctx), remote.WithPlatform(p), remote.WithAuthFromKeychain(authn.DefaultKeychain))
	if err != nil {
		return nil, fmt.Errorf("cannot pull the base image %s for %s: %w; set BASE to another image, or leave BASE empty for an image without a shell", o.Base, p.String(), err)
	}
	system, err := accountFiles(base)
	if err != nil {
		return nil, fmt.Errorf("cannot use %s as the base image: %w", o.Base, err)
	}
	own, err := o.runtimeImage(ctx, imageFolder+DevopsImage, DevopsImage, p, system...)
	if err != nil {
		return nil, err
	}
	image, err := stack(p, base, own)
	if err != nil {
		return nil, fmt.Errorf("cannot build on %s: %w", o.Base, err)
	}
	return image, nil
}

// stack returns an image with the base image's layers, followed by the layers of Steading's own image. It uses the configuration of
// Steading's image, adds the base image's environment variables, and sets the working directory to the home directory.
func stack(p v1.Platform, base, own v1.Image) (v1.Image, error) {
	below, errBelow := base.ConfigFile()
	above, errAbove := own.ConfigFile()
	digest, errDigest := base.Digest()
	if err := errors.Join(errBelow, errAbove, errDigest); err != nil {
		return nil, err
	}
	if below.Architecture != p.Architecture {
		return nil, fmt.Errorf("the image is for %s, not for %s: use another image, or build only for the image's platform", below.Architecture, p.Architecture)
	}
	config := above.Config
	config.WorkingDir = home
	config.Env = mergeEnv(below.Config.Env, config.Env)
	image, err := platformImage(p, config)
	if err != nil {
		return nil, err
	}
	for _, part := range []v1.Image{base, own} {
		layers, err := part.Layers()
		if err != nil {
			return nil, err
		}
		for _, l := range layers {
			kind, err := l.MediaType()
			if kind == types.DockerLayer { // OCI manifests need another media type for the same bytes.
				kind = types.OCILayer
			}
			if err == nil {
				image, err = mutate.Append(image, mutate.Addendum{Layer: l, MediaType: kind})
			}
			if err != nil {
				return nil, err
			}
		}
	}
	annotated := mutate.Annotations(image, map[string]string{"org.opencontainers.image.base.digest": digest.String()})
	return annotated.(v1.Image), nil //nolint:forcetypeassert // mutate.Annotations returns an image when it is given an image.
}

// mergeEnv merges the environment variables of two images. PATH comes from the base image, or is a default if the base image does not set
// it. For any other variable, the value in Steading's own image takes precedence.
func mergeEnv(base, own []string) []string {
	search := "/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
	var all []string
	for _, v := range base {
		switch key, value, _ := strings.Cut(v, "="); {
		case key == "PATH":
			search = value
		case !slices.ContainsFunc(own, func(o string) bool { return strings.HasPrefix(o, key+"=") }):
			all = append(all, v)
		}
	}
	own = slices.DeleteFunc(slices.Clone(own), func(v string) bool { return strings.HasPrefix(v, "PATH=") })
	return slices.Concat([]string{"PATH=" + search}, all, own)
}

// accountFiles returns the base image's passwd and group files with the user steading added. Its login shell is bash if the base image has
// it.
func accountFiles(base v1.Image) ([]entry, error) {
	files := mutate.Extract(base)
	defer files.Close() //nolint:errcheck // The archive is only read.
	accounts, shell := map[string][]byte{}, ""
	for archive := tar.NewReader(files); ; {
		h, err := archive.Next()
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
		switch file := path.Join("/", h.Name); { //nolint:gosec // The name is only compared.
		case file == "/etc/passwd", file == "/etc/group":
			if accounts[file], err = io.ReadAll(archive); err != nil {
				return nil, err
			}
		case file == "/bin/bash", file == "/usr/bin/bash", shell == "" && (file == "/bin/sh" || file == "/usr/bin/sh"):
			shell = file
		}
	}
	if shell == "" {
		return nil, errors.New("the image has neither /bin/sh nor bash")
	}
	with := func(file, line string) entry {
		content := []byte{}
		for existing := range strings.Lines(string(accounts[file])) {
			if fields := strings.Split(existing, ":"); len(fields) > 2 && fields[0] != "steading" && fields[2] != strconv.Itoa(nonRoot) {
				content = append(content, strings.TrimSuffix(existing, "\n")+"\n"...)
			}
		}
		return entry{name: file[1:], mode: 0o644, content: append(content, line...)}
	}
	return []entry{
		{name: "etc/", mode: 0o755},
		with("/etc/group", fmt.Sprintf("steading:x:%d:\n", nonRoot)),
		with("/etc/passwd", fmt.Sprintf("steading:x:%[1]d:%[1]d:steading:%s:%s\n", nonRoot, home, shell)),
	}, nil
}
