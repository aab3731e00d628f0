package workload

import (
	"cmp"
	"context"
	"io"
	"io/fs"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"

	"github.com/steading-dev/steading/apis/engine/v1alpha1"
	"github.com/steading-dev/steading/providers/engine"
)

const maxImageFile = 1 << 30

// populate makes a container's user the owner of its volumes, and writes its files.
func (e *external) populate(ctx context.Context, w *v1alpha1.Workload) error {
	p := w.Spec.ForProvider
	if len(p.Files)+len(p.Volumes) == 0 {
		return nil
	}
	uid, gid, err := ownerOf(e.have.User, func(name string) (string, error) { return e.readTable(ctx, name) })
	if err != nil {
		return err
	}
	for _, v := range p.Volumes {
		if uid == 0 {
			break
		} // Root can write anywhere, and the entrypoint may switch to the user that owns the directory in the image.
		if err := e.engine.CopyTo(ctx, e.have.ID, engine.File{Path: v.Path, UID: uid, GID: gid, Mode: fs.ModeDir | 0o755}, nil); err != nil {
			return err
		}
	}
	for _, f := range p.Files {
		content := e.want.sources.files[f.Path]
		file := engine.File{Path: f.Path, UID: uid, GID: gid, Mode: modeOf(f), Size: int64(len(content))}
		if f.FromImage != nil {
			err = errors.Wrapf(e.copyFromImage(ctx, scratchRefOf(w), *f.FromImage, file), "cannot copy from image %s", f.FromImage.Image)
		} else {
			err = e.engine.CopyTo(ctx, e.have.ID, file, strings.NewReader(content))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func modeOf(f v1alpha1.File) fs.FileMode {
	switch {
	case f.Mode != 0:
		return fs.FileMode(f.Mode) //nolint:gosec // The CRD limits the value's range.
	case f.FromImage != nil:
		return 0o755
	case f.SecretKeyRef != nil:
		return 0o600
	default:
		return 0o644
	}
}

// scratchRefOf returns the Ref of the temporary container from which files of other images are copied into a workload. The name cannot
// collide, because no Workload has an underscore in its name.
func scratchRefOf(w *v1alpha1.Workload) engine.Ref {
	return engine.Ref{Namespace: w.Namespace, Name: w.Name + "_files", UID: digest([]byte(w.UID))}
}

// scratchSpec returns the spec of the temporary container that scratchRefOf identifies. The container needs no network of its own, because
// it never starts.
func scratchSpec(image string) engine.Spec {
	return engine.Spec{Image: image, Command: []string{"/dev/null"}, Once: true, HostNetwork: true}
}

func (e *external) copyFromImage(ctx context.Context, donor engine.Ref, from v1alpha1.ImageFile, to engine.File) (err error) {
	if err := e.engine.Remove(ctx, donor, engine.RemoveOptions{}); err != nil {
		return err
	}
	id, err := e.engine.Create(ctx, donor, scratchSpec(from.Image), e.want.limits)
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, e.engine.Remove(ctx, donor, engine.RemoveOptions{})) }()
	file, content, err := e.engine.CopyFrom(ctx, id, from.Path)
	if err != nil {
		return err
	}
	defer content.Close() //nolint:errcheck // Nothing is written through this handle.
	if to.Size = file.Size; to.Size > maxImageFile {
		return errors.Errorf("%s is larger than 1Gi", from.Path)
	}
	return e.engine.CopyTo(ctx, e.have.ID, to, content)
}

// readTable returns the first MiB of a file in the container, or "" if the file does not exist.
func (e *external) readTable(ctx context.Context, name string) (string, error) {
	_, content, err := e.engine.CopyFrom(ctx, e.have.ID, name)
	if errors.Is(err, engine.ErrNotFound) {
		return "", nil
	} else if err != nil {
		return "", err
	}
	defer content.Close() //nolint:errcheck // Nothing is written through this handle.
	text, err := io.ReadAll(io.LimitReader(content, 1<<20))
	return string(text), errors.Wrapf(err, "cannot read %s", name)
}
