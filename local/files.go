package local

import (
	"context"
	"os"
	"strings"

	"github.com/steading-dev/steading/local/internal/flock"
	"github.com/steading-dev/steading/local/toolchain"
)

// ModuleDir returns the root directory of Steading's module.
func ModuleDir(ctx context.Context) (string, error) { return toolchain.ModuleDir(ctx) }

// CacheDir returns a subfolder of Steading's user cache, and creates it if needed.
func CacheDir(name string) (string, error) { return toolchain.CacheDir(name) }

// Lock takes an exclusive lock on a file, and holds it until unlock is called or this process exits. waiting, if not nil, is called once if
// another process holds the lock.
func Lock(ctx context.Context, path string, waiting func()) (unlock func(), err error) {
	return flock.Lock(ctx, path, waiting)
}

func exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

func tail(text string, lines int) string {
	all := strings.Split(strings.TrimSpace(text), "\n")
	return strings.Join(all[max(0, len(all)-lines):], "\n")
}
