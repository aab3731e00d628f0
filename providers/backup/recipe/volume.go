package recipe

import (
	"context"
	"fmt"
	"io"
	"os"

	"github.com/steading-dev/steading/providers/backup/volumearchive"
)

// files implements the volume recipe: a full copy of a folder at rest. The mover can also copy in several passes, using package volumearchive.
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
	p := volumearchive.NewPacker(f.dir, f.exclude)
	if _, err := p.Pass(ctx, w, volumearchive.AtRest); err != nil {
		return err
	}
	return p.Close(w)
}

func (f files) MayRestore(context.Context) error { return volumearchive.MayRestore(f.dir) }

func (f files) Restore(ctx context.Context, r io.Reader) error {
	_, err := volumearchive.Restore(ctx, f.dir, volumearchive.Stream(r))
	return err
}

// Empty removes all files, and keeps the top folder.
func (f files) Empty(context.Context) error { return volumearchive.Empty(f.dir) }
