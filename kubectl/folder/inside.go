package folder

import (
	"cmp"
	"context"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
)

// A Change is a file or link that a program in the environment has made, changed or removed.
type Change struct {
	filesync.Change
	// Local is its path on this computer.
	Local string
	// New was never sent.
	New bool
}

// Within reports whether the change is at or below a path of this computer.
func (c Change) Within(local string) bool { return inside(local, c.Local) }

// Inside returns the changes that this computer's git would track, by their paths. Named are paths of this computer that count even if
// git would ignore them.
func (f *Folder) Inside(ctx context.Context, c *filesync.Client, named []string) ([]Change, error) {
	if err := c.Begin(); err != nil {
		return nil, err
	}
	var (
		all     []Change
		folders []string
	)
	for _, s := range f.Sources {
		if !s.OverImage {
			folders = append(folders, s.To)
		}
	}
	// Folders are opened level by level, so that one which git ignores is never listed.
	for len(folders) > 0 && len(all) < filesync.MaxFiles {
		found, err := c.Inside(folders)
		if err != nil {
			return nil, err
		}
		changes, err := f.tracked(ctx, c, found, named)
		if err != nil {
			return nil, err
		}
		folders = nil
		for _, change := range changes {
			if change.Kind == filesync.Folder {
				folders = append(folders, change.Path)
			} else {
				all = append(all, change)
			}
		}
	}
	slices.SortFunc(all, func(a, b Change) int { return cmp.Compare(a.Path, b.Path) })
	_, err := c.Commit(nil)
	return slices.CompactFunc(all, func(a, b Change) bool { return a.Path == b.Path }), err
}

func (f *Folder) tracked(ctx context.Context, c *filesync.Client, found []filesync.Change, named []string) (changes []Change, _ error) {
	var asked []string
	for _, one := range found {
		s := f.sourceOf(one.Path)
		if s == nil || s.OverImage || !isPortable(one.Path) {
			continue
		}
		_, sent := c.Record[one.Path]
		change := Change{Change: one, Local: s.localOf(one.Path), New: !sent}
		wanted := slices.ContainsFunc(named, func(name string) bool { return inside(name, change.Local) || inside(change.Local, name) })
		switch {
		case one.Path != s.To && f.reasonFor(s, change.Local, one.Path) != "", isGits(one.Path):
			continue
		case change.New && one.Size == 0 && one.Kind == filesync.File && f.isPlace(one.Path):
			continue
		case strings.Contains(path.Base(one.Path), filesync.ConflictSuffix) && !slices.Contains(named, change.Local):
			continue
		case wanted, f.behindLink(change.Local): // Git refuses to judge the latter.
		case one.Kind == filesync.Folder && !isLink(change.Local):
			asked = append(asked, change.Local+string(filepath.Separator))
		default:
			asked = append(asked, change.Local)
		}
		changes = append(changes, change)
	}
	ignored, err := f.wouldIgnore(ctx, asked)
	return slices.DeleteFunc(changes, func(change Change) bool { return ignored[change.Local] }), err
}

// isPortable is false for a name that would mean another path on this computer.
func isPortable(name string) bool {
	return filepath.IsLocal(filepath.FromSlash(name)) && (filepath.Separator == '/' || !strings.ContainsAny(name, `\:`))
}

// isGits also knows the spellings of .git that macOS and Windows take.
func isGits(name string) bool {
	for part := range strings.SplitSeq(name, "/") {
		visible := strings.Map(func(r rune) rune {
			if r >= 0x200c && r <= 0x206f || r == 0xfeff {
				return -1
			}
			return r
		}, strings.ToLower(strings.TrimRight(part, ". ")))
		if visible == ".git" || visible == "git~1" {
			return true
		}
	}
	return false
}

// behindLink reports whether a folder on the way to a path is a link.
func (p *Plan) behindLink(local string) bool {
	for dir := filepath.Dir(local); len(dir) > len(p.Root); dir = filepath.Dir(dir) {
		if isLink(dir) {
			return true
		}
	}
	return false
}

func isLink(local string) bool {
	info, err := os.Lstat(local)
	return err == nil && info.Mode()&(fs.ModeSymlink|fs.ModeIrregular) != 0
}
