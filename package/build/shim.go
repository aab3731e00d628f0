package build

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
)

// shims builds the shim binary that a provider uploads to machines, if the provider has one. Each image gets the shim for every platform of
// the build, because a machine's architecture may differ from the provider's.
func (o Options) shims(ctx context.Context, command string) ([]entry, error) {
	pkg := path.Join(path.Dir(command), "process", "shim")
	if _, err := os.Stat(path.Join(o.RepoDir, pkg)); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	platforms, err := o.platforms()
	if err != nil {
		return nil, err
	}
	var all []entry
	for _, p := range platforms {
		program, err := o.binary(ctx, "./"+pkg, p)
		if err != nil {
			return nil, err
		}
		all = append(all, entry{name: "usr/local/bin/steading-shim-" + p.Architecture, mode: 0o644, content: program})
	}
	return all, nil
}
