//go:build linux

package filesync

import (
	"cmp"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// Load replaces the data in the copy's mounts with the seed's, and returns the omitted paths, relative to the repository. unpacked is a
// directory on the copy's volume. No container may be using the volume.
//
// The next [Delivery] adds the repository's files. It keeps a file that the seed's services have modified, unless the copy's repository has
// another version than the one that was sent to the seed.
func (s *Seeding) Load(unpacked, volume string) (omitted []string, _ error) {
	selected, err := s.selectData(unpacked)
	if err != nil {
		return nil, err
	}
	r, err := beginRound(volume, 0o777, &record{file: filepath.Join(volume, recordFile)})
	if err != nil {
		return nil, err
	}
	l := load{Seeding: s, own: r, seed: &round{data: DataOf(unpacked), folders: map[string]bool{".": true}}}
	_, err = r.record.open()
	if err == nil {
		err = errors.Join(l.replaceData(), l.forgetDeliveries(selected.modified))
	}
	for _, name := range selected.omitted {
		omitted = append(omitted, strings.TrimPrefix(name, ProjectFolder+"/"))
	}
	return omitted, errors.Join(err, r.end())
}

// A load moves the selected files of a seed to the copy's volume.
type load struct {
	*Seeding
	own, seed *round
}

func (l load) replaceData() error {
	// A nested mount comes first, because its parent may be moved as a whole, and to another place.
	mounts := slices.SortedFunc(slices.Values(l.Mounts), func(a, b SeedMount) int { return cmp.Compare(b.From, a.From) })
	for _, m := range mounts {
		if err := l.removeData(m, m.To, l.own.stat(m.To)); err != nil {
			return err
		}
	}
	for _, m := range mounts {
		if err := l.move(m, m.From, l.seed.stat(m.From)); err != nil {
			return err
		}
	}
	return nil
}

// removeData deletes the copy's data at and below a path.
func (l load) removeData(m SeedMount, name string, info fs.FileInfo) error {
	role := l.roleOf(m, m.inSeed(name))
	switch {
	case info == nil, role == roleBuilt, role == roleProject && !info.IsDir():
		return nil
	case !info.IsDir():
		return os.Remove(l.own.path(name))
	}
	entries, err := List(l.own.path(name))
	if err != nil {
		return err
	}
	for _, info := range entries {
		if child := name + "/" + info.Name(); l.mountOf(child) == m {
			if err := l.removeData(m, child, info); err != nil {
				return err
			}
		}
	}
	if role == roleData && syscall.Rmdir(l.own.path(name)) == nil {
		delete(l.own.folders, name)
	}
	return nil
}

// mountOf returns the innermost mount that contains a path of the copy, or the zero value.
func (l load) mountOf(name string) (inner SeedMount) {
	for _, m := range l.Mounts {
		if Within(name, m.To) && len(m.To) > len(inner.To) {
			inner = m
		}
	}
	return inner
}

// move moves a path of the seed to the copy, and merges the directories that both have.
func (l load) move(m SeedMount, name string, info fs.FileInfo) error {
	to := m.inCopy(name)
	if info == nil {
		return nil
	}
	if !info.IsDir() || !l.own.isFolder(to) {
		if err := l.own.ensureFolder(path.Dir(to)); err != nil {
			return err
		}
		if err := l.own.clear(to, l.own.stat(to)); err != nil {
			return err
		}
		return os.Rename(l.seed.path(name), l.own.path(to))
	}
	entries, err := List(l.seed.path(name))
	if err != nil {
		return err
	}
	for _, info := range entries {
		if err := l.move(m, name+"/"+info.Name(), info); err != nil {
			return err
		}
	}
	return os.Remove(l.seed.path(name))
}

// forgetDeliveries removes the replaced paths from the copy's record and listings, so that the containers deliver those paths again. It
// then records the original versions of the modified files, as if the copy's services had modified them.
func (l load) forgetDeliveries(modified map[string]Entry) error {
	for name, was := range l.own.record.entries {
		if l.isReplaced(name, was.Kind) {
			l.own.record.set(name, recordEntry{})
		}
	}
	for name, original := range modified {
		l.own.record.set(name, recordEntry{Entry: original})
	}
	files, err := filepath.Glob(filepath.Join(l.own.volume, ownFolder, listingPrefix+"*"))
	for _, file := range files {
		delivered := readListing(file)
		maps.DeleteFunc(delivered, func(name string, was listed) bool { return l.isReplaced(name, was.Entry.Kind) })
		err = errors.Join(err, delivered.write(file))
	}
	return err
}

// isReplaced reports whether the load may have replaced or deleted a delivered path of the given kind.
func (l load) isReplaced(name string, kind Kind) bool {
	m := l.mountOf(name)
	if m.To == "" {
		return false
	}
	info := l.own.stat(name)
	return info == nil || KindOf(info.Mode()) != kind || l.roleOf(m, m.inSeed(name)) == roleData
}
