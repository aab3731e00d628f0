// Package released names the releases, and gives tests their source trees.
package released

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// A Release is a released version. Every later version must keep working for its users and with its stored data.
type Release struct{ Version, Commit string }

// All lists the releases, oldest first.
var All = []Release{
	{"v0.1.0", "5527fdfe392eda7b22ac7d2b9ff32aa7a8d6db1d"},
	{"v0.2.0", "c53b7c0699a17bf228f6a430f1715f73060aee1e"},
	{"v0.3.0", "000b9e25cf28e2d025a4ae07ebf96ea0335eb1e9"},
	{"v0.4.0", "c1b0d61539e758fa1b4675b1edc6602d8ac7d7ca"},
	{"v0.5.0", "de7a6669ed1d1439d28a0ca392841ca7d378b484"},
	{"v0.6.0", "cb3bedb04f66e36fc036e07edf17aabb09817f2e"},
	{"v0.7.0", "c311a73a54e67dd28be4b4cf95d7cde71ef4e3a1"},
	{"v0.8.0", "029d8995c162a3cfa615173b1cb75f40aebb38e9"},
	{"v0.9.0", "8e35afeef25f3b068b618e060f2be414ebb6c411"},
	{"v0.10.0", "4229118d44d7c0077e00e4dc35e8342b53863654"},
}

// Last returns the newest release.
func Last() Release { return All[len(All)-1] }

// Named returns the release with a version.
func Named(version string) (Release, error) {
	i := index(version)
	if i < 0 {
		return Release{}, fmt.Errorf("test/upgrade/released names no release %q", version)
	}
	return All[i], nil
}

func index(version string) int {
	return slices.IndexFunc(All, func(r Release) bool { return r.Version == version })
}

// Since reports whether r is the release with this version, or a later one.
func (r Release) Since(version string) bool { return index(r.Version) >= index(version) }

// CheckOut writes the release's source tree to an empty directory, from the history of the git repository at top.
func (r Release) CheckOut(ctx context.Context, top, dir string) error {
	archive := filepath.Join(dir, "source.tar")
	for _, step := range [][]string{
		{"git", "-C", top, "archive", "--format=tar", "-o", archive, r.Commit},
		{"tar", "-C", dir, "-xf", archive},
	} {
		if out, err := exec.CommandContext(ctx, step[0], step[1:]...).CombinedOutput(); err != nil { //nolint:gosec // Our own arguments.
			return fmt.Errorf("cannot check out %s: %w: %s; in a shallow clone, run git fetch --unshallow", r.Version, err, bytes.TrimSpace(out))
		}
	}
	return os.Remove(archive)
}
