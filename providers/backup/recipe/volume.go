package recipe

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/steading-dev/steading/providers/backup/volume"
)

// files implements the volume recipe: a full copy of a folder at rest. The mover can also copy in several passes, using package volume.
type files struct {
	dir     string
	exclude []string
}

func (f files) Login(context.Context) error {
	if info, err := os.Stat(f.dir); err != nil || !info.IsDir() {
		return fmt.Errorf("no volume is mounted at %q", f.dir)
	}
	return nil
}

func (f files) Check(ctx context.Context) error { return f.Dump(ctx, io.Discard) }

func (f files) Dump(ctx context.Context, w io.Writer) error {
	p := volume.NewPacker(f.dir, f.exclude)
	if _, err := p.Pass(ctx, w, volume.AtRest); err != nil {
		return err
	}
	return p.Close(w)
}

func (f files) MayRestore(context.Context) error { return volume.MayRestore(f.dir) }

func (f files) Restore(ctx context.Context, r io.Reader) error {
	_, err := volume.Restore(ctx, f.dir, volume.Stream(r))
	return err
}

// Empty removes all files, and keeps the top folder.
func (f files) Empty(context.Context) error { return volume.Empty(f.dir) }
