package docker

import (
	"archive/tar"
	"context"
	"fmt"
	"io"
	"io/fs"
	"path"
	"time"

	moby "github.com/moby/moby/client"

	"github.com/steading-dev/steading/providers/engine"
)

// CopyTo writes a file into a container. It sends the file as a single-entry archive, which the daemon unpacks within the container's root.
func (e *Engine) CopyTo(ctx context.Context, id string, f engine.File, content io.Reader) error {
	r, w := io.Pipe()
	defer r.Close() //nolint:errcheck // Closing unblocks the writer if the daemon refuses the archive.
	go func() { w.CloseWithError(archive(w, f, content)) }()
	_, err := e.api.CopyToContainer(ctx, id, moby.CopyToContainerOptions{DestinationPath: "/", Content: r})
	return failure(ctx, err, "write "+f.Path)
}

func archive(to io.Writer, f engine.File, content io.Reader) error {
	w := tar.NewWriter(to)
	h := &tar.Header{Name: path.Clean("/" + f.Path)[1:], Size: f.Size, Uid: f.UID, Gid: f.GID, Mode: int64(f.Mode.Perm()), ModTime: time.Now()}
	if f.Mode.IsDir() {
		h.Typeflag, h.Size = tar.TypeDir, 0
	}
	if err := w.WriteHeader(h); err != nil {
		return err
	}
	if _, err := io.CopyN(w, content, h.Size); err != nil {
		return fmt.Errorf("cannot read %d bytes of content: %w", h.Size, err)
	}
	return w.Close()
}

// CopyFrom streams a file out of a container.
func (e *Engine) CopyFrom(ctx context.Context, id, name string) (engine.File, io.ReadCloser, error) {
	got, err := e.api.CopyFromContainer(ctx, id, moby.CopyFromContainerOptions{SourcePath: path.Clean("/" + name)})
	if err == nil && got.Stat.Mode&fs.ModeSymlink != 0 { // LinkTarget is the end of the whole symlink chain.
		_ = got.Content.Close()
		got, err = e.api.CopyFromContainer(ctx, id, moby.CopyFromContainerOptions{SourcePath: got.Stat.LinkTarget})
	}
	if err != nil {
		return engine.File{}, nil, failure(ctx, err, "read "+name)
	}
	r := tar.NewReader(got.Content)
	h, err := r.Next()
	if err == nil && h.Typeflag != tar.TypeReg {
		err = fmt.Errorf("%w: the path is not a regular file", engine.ErrInvalid)
	}
	if err != nil {
		_ = got.Content.Close()
		return engine.File{}, nil, failure(ctx, err, "read "+name)
	}
	return engine.File{Path: name, Size: h.Size, UID: h.Uid, GID: h.Gid, Mode: h.FileInfo().Mode().Perm()}, struct {
		io.Reader
		io.Closer
	}{r, got.Content}, nil
}
