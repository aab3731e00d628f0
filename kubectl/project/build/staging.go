package build

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/steading-dev/steading/internal/textfile"
)

// staged returns a recipe in which each context that has credentials is replaced by a copy without them, below the directory scratch. A
// generated ignore file would not be enough: docker's classic builder and additional contexts use only the context's own .dockerignore.
func (r Recipe) staged(ctx context.Context, scratch string) (Recipe, error) {
	if r.DevContainer != "" { // [Recipe.checkSources] has ensured that the Dockerfile copies no credential.
		return r, nil
	}
	contexts := r.localContexts()
	r.Dockerfile = r.dockerfile()
	if r.rewritten+r.Inline == "" && filepath.IsAbs(r.Dockerfile) && needsDecoding(r.Dockerfile) {
		r.rewritten = r.dockerfileText()
	}
	r.Contexts = maps.Clone(r.Contexts)
	for i, c := range contexts {
		files, credentials, err := c.list(ctx)
		if err != nil {
			return r, err
		}
		// Also copy if docker may not apply the ignore file, which may be what excludes the credentials.
		if len(credentials) == 0 && c.ignoreFile() != c.ownIgnores && !needsDecoding(c.ignoreFile()) {
			continue
		}
		// Keep the directory's name, by which BuildKit finds the files of the previous build.
		to := filepath.Join(scratch, strconv.Itoa(i), filepath.Base(c.folder))
		if err := copyContext(ctx, files, to); err != nil {
			return r, fmt.Errorf("cannot copy the build context without its credentials (%w): set TMPDIR to a directory with more space, or list the credentials in .dockerignore", err)
		}
		if c.name == "" {
			r.Context = to
		} else {
			r.Contexts[c.name] = to
		}
	}
	return r, nil
}

// needsDecoding reports whether a file has a byte order mark. Docker does not read UTF-16.
func needsDecoding(name string) bool {
	content, _ := os.ReadFile(name) //nolint:gosec // A file of the caller's project. A missing file needs nothing.
	text, err := textfile.Decode(content)
	return err == nil && len(text) > 0 && !bytes.Equal(text, content)
}

// copyContext copies files with their modes and modification times. As in a builder, the owner can always write to a directory, so that the
// copy can be removed.
func copyContext(ctx context.Context, files []file, to string) error {
	for _, f := range files {
		if err := errors.Join(ctx.Err(), copyEntry(f, filepath.Join(to, f.name))); err != nil {
			return err
		}
	}
	modes, err := unusualModes(files) // This includes the ignored directories of re-included files.
	for name, mode := range modes {
		if mode.IsDir() {
			err = errors.Join(err, os.Chmod(filepath.Join(to, name), mode|0o700))
		}
	}
	for _, f := range files {
		if f.link == "" {
			err = errors.Join(err, os.Chtimes(filepath.Join(to, f.name), time.Time{}, f.info.ModTime()))
		}
	}
	return err
}

func copyEntry(f file, to string) error {
	if f.info.IsDir() {
		return makeFolder(to)
	}
	if err := makeFolder(filepath.Dir(to)); err != nil {
		return err
	}
	if f.link != "" {
		return os.Symlink(f.link, to)
	}
	target, err := os.Create(to) //nolint:gosec // The directory is temporary.
	if err != nil {
		return err
	}
	return errors.Join(copyFile(target, f.path), target.Chmod(f.info.Mode()), target.Close())
}

// makeFolder is like [os.MkdirAll] with the mode 755, but ignores the umask.
func makeFolder(name string) error {
	if _, err := os.Lstat(name); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return errors.Join(makeFolder(filepath.Dir(name)), os.Mkdir(name, 0o700), os.Chmod(name, 0o755)) //nolint:gosec // The temporary directory above is private.
}
