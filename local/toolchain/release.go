package toolchain

import (
	"archive/tar"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// fetchRelease downloads the project's released binaries into dir. Nothing is unpacked before it is verified.
func (c *Cache) fetchRelease(ctx context.Context, p project, dir string) error {
	address, file := p.releaseFile(runtime.GOARCH), filepath.Join(dir, "download")
	if err := c.download(ctx, p.name, address, file); err != nil {
		return err
	}
	if err := c.pins.verify(address, file); err != nil {
		return err
	}
	if !strings.HasSuffix(address, ".tar.gz") {
		return os.Rename(file, filepath.Join(dir, string(p.tools[0])))
	}
	if err := unpack(file, dir, p.tools); err != nil {
		return fmt.Errorf("cannot unpack %s: %w", address, err)
	}
	return os.Remove(file)
}

// unpack extracts the tools into dir, from any folder of the archive.
func unpack(archive, dir string, tools []Tool) error {
	f, err := os.Open(archive) //nolint:gosec // A file of our cache.
	if err != nil {
		return err
	}
	defer f.Close() //nolint:errcheck // The file is only read.
	unzipped, err := gzip.NewReader(f)
	if err != nil {
		return err
	}
	entries := tar.NewReader(unzipped)
	for missing := slices.Clone(tools); len(missing) > 0; {
		entry, err := entries.Next()
		if errors.Is(err, io.EOF) {
			return fmt.Errorf("the archive has no %s", missing[0])
		}
		if err != nil {
			return err
		}
		i := slices.Index(missing, Tool(path.Base(entry.Name)))
		if i < 0 || entry.Typeflag != tar.TypeReg {
			continue
		}
		if err := writeProgram(filepath.Join(dir, string(missing[i])), entries); err != nil {
			return err
		}
		missing = slices.Delete(missing, i, i+1)
	}
	return nil
}

func writeProgram(file string, content io.Reader) error {
	f, err := os.OpenFile(file, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o700) //nolint:gosec // A program has to be executable.
	if err != nil {
		return err
	}
	_, err = io.Copy(f, content)
	return errors.Join(err, f.Close())
}
