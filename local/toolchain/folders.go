package toolchain

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/steading-dev/steading/local/internal/flock"
)

// ModuleDir returns the root directory of Steading's module, from which tools, manifests and Steading's own binaries are built.
func ModuleDir(ctx context.Context) (string, error) {
	out, err := runGo(ctx, "", "list", "-m", "-f", "{{.Dir}}", modulePath)
	if err != nil {
		return "", fmt.Errorf("cannot find the source of %s: run this command inside a clone of the repository: %w", modulePath, err)
	}
	return out, nil
}

// CacheDir returns a subfolder of Steading's user cache, and creates it if needed.
func CacheDir(name string) (string, error) {
	base, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("cannot find a cache directory: set HOME or XDG_CACHE_HOME: %w", err)
	}
	dir := filepath.Join(base, "steading", name)
	return dir, os.MkdirAll(dir, 0o700)
}

// folder returns the cache directory for a set of binaries. Its name depends on their source and on a hash of content.
func (c *Cache) folder(name string, source Source, content ...string) string {
	sum := sha256.Sum256([]byte(strings.Join(content, "\x00")))
	return filepath.Join(c.dir, name+"-"+string(source)+"-"+hex.EncodeToString(sum[:8]))
}

// fill creates a cache folder atomically, unless another process creates it first.
func (c *Cache) fill(ctx context.Context, name, dir string, write func(dir string) error) error {
	unlock, err := flock.Lock(ctx, dir+".lock", func() { c.logf(name, "waiting for another process that is fetching or building this tool") })
	if err != nil {
		return err
	}
	defer unlock()
	if exists(dir) {
		return nil
	}
	partial := dir + ".partial"
	if err := os.RemoveAll(partial); err != nil { // A killed process may have left this directory behind.
		return err
	}
	if err := os.Mkdir(partial, 0o700); err != nil {
		return err
	}
	defer os.RemoveAll(partial) //nolint:errcheck // On error, the next attempt removes the directory.
	if err := write(partial); err != nil {
		return err
	}
	return os.Rename(partial, dir)
}

func exists(path string) bool {
	_, err := os.Stat(path) //nolint:gosec // The user may name any folder.
	return err == nil
}
