package filecopy

import (
	"fmt"
	"slices"
	"sync"

	"golang.org/x/text/unicode/norm"

	"github.com/steading-dev/steading/internal/client/sftperror"
	"github.com/steading-dev/steading/kubectl/cli/filename"
)

// A nameGuard prevents an item from replacing an entry that has another name, or that the same copy has written. It asks the destination,
// because each disk has its own rules for case and Unicode normalization.
type nameGuard struct {
	to Side

	mu sync.Mutex
	// written holds the names that this copy has stored.
	written map[nameKey][]string
	// listings caches the names in the destination's directories, by directory and by [filename.Fold].
	listings map[string]map[string][]string
}

// A nameKey is the same for all paths that may collide.
type nameKey struct{ dir, folded string }

func newNameGuard(to Side) *nameGuard {
	return &nameGuard{to: to, written: map[nameKey][]string{}, listings: map[string]map[string][]string{}}
}

func (g *nameGuard) keyOf(it item) (key nameKey, base string) {
	dir, base := g.to.split(it.to)
	return nameKey{dir, filename.Fold(base)}, base
}

// group groups the items that may collide with each other. The items of a group must be copied one at a time.
func (g *nameGuard) group(items []item) (groups [][]item) {
	index := map[nameKey]int{}
	for _, it := range items {
		key, _ := g.keyOf(it)
		if i, found := index[key]; found {
			groups[i] = append(groups[i], it)
		} else {
			index[key] = len(groups)
			groups = append(groups, []item{it})
		}
	}
	return groups
}

// note records that an item is stored.
func (g *nameGuard) note(it item) {
	key, base := g.keyOf(it)
	g.mu.Lock()
	defer g.mu.Unlock()
	if !slices.Contains(g.written[key], base) {
		g.written[key] = append(g.written[key], base)
	}
}

// noteEmpty records that a directory is new, so that it need not be listed.
func (g *nameGuard) noteEmpty(dir item) {
	key, _ := g.keyOf(item{to: g.to.Join(dir.to, "entry")})
	g.mu.Lock()
	defer g.mu.Unlock()
	g.listings[key.dir] = map[string][]string{}
}

// isSafe reports whether an item cannot collide with another entry on any disk, so that it needs no check.
func (g *nameGuard) isSafe(it item) bool {
	key, base := g.keyOf(it)
	g.mu.Lock()
	defer g.mu.Unlock()
	stored, err := g.similarNames(key, false)
	return err == nil && len(g.written[key]) == 0 && (len(stored) == 0 || slices.Equal(stored, []string{base}))
}

// check returns an error if an item collides with an entry of the destination.
func (g *nameGuard) check(it item) error {
	if _, err := g.to.Lstat(it.to); err != nil {
		return nil //nolint:nilerr // The name is free, or else the write reports the error.
	}
	return g.checkExisting(it)
}

// checkExisting is like check, for an item under whose name the destination finds an entry.
func (g *nameGuard) checkExisting(it item) error {
	if it.named {
		return nil
	}
	key, base := g.keyOf(it)
	g.mu.Lock()
	defer g.mu.Unlock()
	written := g.written[key]
	if slices.Contains(written, base) {
		if it.info.IsDir() { // The contents of two directories are merged.
			return nil
		}
		return fmt.Errorf("%s is not copied: another source was copied to %s", it.from, it.to)
	}
	stored, err := g.similarNames(key, len(written) > 0)
	if err != nil {
		return fmt.Errorf("%s is not copied: cannot list the directory of %s: %w", it.from, it.to, sftperror.Cause(err))
	}
	// HFS+ changes the normalization of each name, so a name from an earlier copy can differ from its source in that way.
	isOwn := slices.ContainsFunc(stored, func(name string) bool { return norm.NFC.String(name) == norm.NFC.String(base) })
	if isOwn && len(stored) > len(written) {
		return nil
	}
	other := "another entry"
	if len(stored) > 0 {
		other = g.to.Join(key.dir, stored[0])
	}
	return fmt.Errorf("%s is not copied: the destination does not distinguish its name from %s. Rename one of them, or copy it to another directory", it.from, other)
}

// similarNames returns the names in the destination that have a key. It lists each directory only once, unless fresh is true.
func (g *nameGuard) similarNames(key nameKey, fresh bool) ([]string, error) {
	if g.listings[key.dir] == nil || fresh {
		entries, err := g.to.ReadDir(g.to.Join(key.dir, "."))
		if err != nil {
			return nil, err
		}
		listing := map[string][]string{}
		for _, e := range entries {
			folded := filename.Fold(e.Name())
			listing[folded] = append(listing[folded], e.Name())
		}
		g.listings[key.dir] = listing
	}
	return g.listings[key.dir][key.folded], nil
}
