//go:build linux

package builder

import (
	"io/fs"
	"os"
	"path/filepath"
)

// setModes applies a job's Modes to the build contexts, and resets the modes that an earlier job has set. Directories always stay
// accessible to their owner, because the next transfer and BuildKit need that.
func setModes(contexts string, modes map[string]fs.FileMode) error {
	return filepath.Walk(contexts, func(path string, info fs.FileInfo, err error) error {
		if err != nil || path == contexts {
			return err
		}
		want, listed := modes[path[len(contexts)+1:]]
		switch {
		case info.IsDir() && listed:
			want |= fs.ModeDir | 0o700
		case info.IsDir():
			want = fs.ModeDir | 0o755
		case !info.Mode().IsRegular():
			return nil
		default: // Keep the permission bits that the transfer has set.
			want = want&^fs.ModePerm | info.Mode().Perm()
		}
		if want == info.Mode() {
			return nil
		}
		return os.Chmod(path, want) //nolint:gosec // The caller's own files.
	})
}
