package syncdir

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

// A Change is a file or symlink that a process in the environment has created, modified or removed.
type Change struct {
	filesync.Change
	// Local is the path on the local machine.
	Local string
	// New is true if the path was never sent to the volume, so the file was created in the environment.
	New bool
	// hiddenBy is the volume path of a .gitignore that ignores this file in the environment and has not been fetched yet.
	hiddenBy string
	// invalid is true if this operating system cannot store the name. Local is then a substitute, which is never read or written.
	invalid bool
}

// Within reports whether the change is at or below a local path.
func (c Change) Within(local string) bool { return inside(local, c.Local) }

// RemoteChanges returns the changes in the environment that the local git would track, sorted by path. It omits directories that a new
// .gitignore ignores. The given local paths are included even if git would ignore them, unless they name the whole project.
func (f *Folder) RemoteChanges(ctx context.Context, c *filesync.Client, named []string) ([]Change, error) {
	if err := c.Begin(); err != nil {
		return nil, err
	}
	var (
		all     []Change
		folders []string
		pending pendingIgnores
	)
	defer pending.close()
	named = slices.DeleteFunc(slices.Clone(named), func(name string) bool { return inside(name, f.Dir) })
	for _, s := range f.Sources {
		if !s.OverImage {
			folders = append(folders, s.To)
		}
	}
	// List directories level by level, so that a directory that git ignores is never listed.
	for len(folders) > 0 && len(all) < filesync.MaxFiles {
		found, err := c.RemoteChanges(folders)
		if err != nil {
			return nil, err
		}
		changes, err := f.tracked(ctx, c, f.candidates(c, found, named), named, &pending)
		if err != nil {
			return nil, err
		}
		folders = nil
		for _, change := range changes {
			fetched, err := isFetchedKey(c, change)
			switch {
			case err != nil:
				return nil, err
			case change.Kind == filesync.Folder:
				folders = append(folders, change.Path)
			case !fetched:
				all = append(all, change)
			}
		}
	}
	slices.SortFunc(all, func(a, b Change) int { return cmp.Compare(a.Path, b.Path) })
	_, err := c.Commit(nil)
	return slices.CompactFunc(all, func(a, b Change) bool { return a.Path == b.Path }), err
}

// isFetchedKey reports whether a new remote private key file already exists locally with the same content. Key files are never added to the
// volume's record, so without this check such a file would always be reported as new.
func isFetchedKey(c *filesync.Client, change Change) (bool, error) {
	if !change.New || change.invalid || change.Kind != filesync.File || !mayBeKey(change.Path) {
		return false, nil
	}
	here, _, _ := readLocal(change.Local) // Ignore the error: an unreadable file counts as different.
	if here.Kind != filesync.File {
		return false, nil
	}
	sum, err := remoteSum(c, change.Path)
	return sum == here.Sum, err
}

// candidates filters out the changes that are never fetched, regardless of git's ignore rules.
func (f *Folder) candidates(c *filesync.Client, found []filesync.Change, named []string) (changes []Change) {
	for _, one := range found {
		s := f.sourceOf(one.Path)
		if s == nil || s.OverImage {
			continue
		}
		_, sent := c.Record[one.Path]
		local, valid := f.safeLocalOf(s, one.Path)
		change := Change{Change: one, Local: local, New: !sent, invalid: !valid}
		switch {
		case one.Path != s.To && f.reasonFor(s, change.Local, one.Path) != "", InGitDir("", one.Path):
		case change.New && one.Size == 0 && one.Kind == filesync.File && f.isPlace(one.Path):
		case strings.Contains(path.Base(one.Path), filesync.ConflictSuffix) && !slices.Contains(named, change.Local):
		default:
			changes = append(changes, change)
		}
	}
	return changes
}

func (f *Folder) tracked(ctx context.Context, c *filesync.Client, changes []Change, named []string, pending *pendingIgnores) (kept []Change, _ error) {
	var asked []string
	for _, change := range changes {
		switch {
		case f.behindLink(change.Local): // Skip it: git check-ignore rejects a path behind a symlink.
		case change.Kind == filesync.Folder && !isLink(change.Local):
			asked = append(asked, change.Local+string(filepath.Separator))
		default:
			asked = append(asked, change.Local)
		}
	}
	ignored, err := f.wouldIgnore(ctx, asked)
	if err != nil {
		return nil, err
	}
	if err := pending.add(ctx, c, changes); err != nil {
		return nil, err
	}
	hiding, err := pending.hiding(ctx, changes)
	for _, change := range changes {
		if !ignored[change.Local] {
			change.hiddenBy = hiding[change.Path]
		}
		wanted := slices.ContainsFunc(named, func(name string) bool { return inside(name, change.Local) || inside(change.Local, name) })
		if wanted || !ignored[change.Local] && (change.hiddenBy == "" || change.Kind != filesync.Folder) {
			kept = append(kept, change)
		}
	}
	return kept, err
}

// behindLink reports whether a parent directory of a path, below Root, is a symlink.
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
