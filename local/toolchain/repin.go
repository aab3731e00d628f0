package toolchain

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
)

var architectures = []string{"amd64", "arm64"}

// Repin rewrites pins.txt: it fetches the files that have no pin, and drops the pins of files that are no longer used. It never changes an
// existing pin. If a file cannot be fetched, Repin returns an error but still writes the other pins.
func (c *Cache) Repin(ctx context.Context) error {
	next := pins{}
	var errs []error
	for _, p := range projects {
		for _, arch := range architectures {
			for _, source := range []Source{Release, Conda} {
				if err := c.repin(ctx, next, p, source, arch); err != nil {
					errs = append(errs, fmt.Errorf("cannot pin %s for %s from %s: %w", p.name, arch, source, err))
				}
			}
		}
	}
	file := filepath.Join(c.root, "local", "toolchain", "pins.txt")
	return errors.Join(append(errs, os.WriteFile(file, []byte(next.String()), 0o600))...)
}

// repin adds the pins of a project's files from one source to next.
func (c *Cache) repin(ctx context.Context, next pins, p project, source Source, arch string) error {
	var missing []string
	for _, address := range p.files(source, arch) {
		if sum, ok := c.pins[address]; ok {
			next[address] = sum
		} else {
			missing = append(missing, address)
		}
	}
	// Skip conda for other architectures, because a conda installer fetches packages only for this machine's architecture.
	if len(missing) == 0 || !slices.Contains(c.asked, source) || (source == Conda && arch != runtime.GOARCH) {
		return nil
	}
	dir, err := os.MkdirTemp("", "steading-pin-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // A temporary folder.
	if source == Conda {
		err = c.installConda(ctx, p, dir)
	} else {
		err = c.download(ctx, p.name, missing[0], filepath.Join(dir, path.Base(missing[0])))
	}
	if err != nil {
		return err
	}
	for _, address := range missing {
		sum, err := checksum(sha256.New(), filepath.Join(dir, path.Base(address)))
		if err != nil {
			return err
		}
		next[address] = sum
		c.logf(p.name, "pinned %s  %s", sum, address)
	}
	return nil
}
