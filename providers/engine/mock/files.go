package mock

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"path"
	"strings"

	"github.com/steading-dev/steading/providers/engine"
)

type file struct {
	engine.File
	content []byte
}

// locate returns the map and key under which a path is stored: in the workload's files, or in its volumes.
func (e *Engine) locate(w *workload, name string) (files map[string]file, key string) {
	name = path.Clean("/" + name)
	for volume, at := range w.spec.Volumes {
		if rest, ok := strings.CutPrefix(name, path.Clean(at)+"/"); ok {
			return e.volumes[w.ref.UID], volume + "/" + rest
		}
	}
	return w.files, name
}

// CopyTo stores a file in memory.
func (e *Engine) CopyTo(ctx context.Context, id string, f engine.File, content io.Reader) error {
	var b bytes.Buffer
	if _, err := io.CopyN(&b, content, f.Size); err != nil {
		return fmt.Errorf("cannot write %s: %w", f.Path, err)
	}
	return e.with(ctx, id, func(w *workload) error {
		files, key := e.locate(w, f.Path)
		files[key] = file{f, b.Bytes()}
		return nil
	})
}

// CopyFrom returns a file that was copied in.
func (e *Engine) CopyFrom(ctx context.Context, id, name string) (engine.File, io.ReadCloser, error) {
	var f file
	err := e.with(ctx, id, func(w *workload) error {
		files, key := e.locate(w, name)
		switch f = files[key]; {
		case f.Path == "":
			return fmt.Errorf("cannot read %s: %w", name, engine.ErrNotFound)
		case f.Mode.IsDir():
			return fmt.Errorf("%w: %s is a directory", engine.ErrInvalid, name)
		default:
			return nil
		}
	})
	f.Path = name
	return f.File, io.NopCloser(bytes.NewReader(f.content)), err
}
