//go:build linux

package imagevolumes

import (
	"errors"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
)

// block is the minimum disk space that a file or directory uses on common file systems.
const block = 4096

// A plan lists the changes that update a directory of the volume from a directory of the image. Creating the plan changes nothing.
type plan struct {
	from, to string
	// skip lists the paths of the image that are separate mounts, which are not copied.
	skip []string
	// before is the record of the last start, or nil. after is the record once the plan is applied.
	before, after record

	// remove and copy list the relative paths to remove and to copy. Each directory precedes its content.
	remove, copy []string
	// bytes is the disk space that the copies need.
	bytes int64
	// unreadable are the image's files that its user may not read.
	unreadable []string
}

func newPlan(from, to string, skip []string, before record) (*plan, error) {
	p := &plan{from: from, to: to, skip: skip, before: before, after: record{}}
	if info, err := os.Stat(from); err == nil && info.IsDir() {
		if err := p.folder(".", present); err != nil {
			return nil, err
		}
	}
	for _, name := range slices.Sorted(maps.Keys(before)) {
		if _, stays := p.after[name]; !stays && p.untouched(name) && !within(path.Join(from, name), skip...) {
			p.remove = append(p.remove, name)
		}
	}
	slices.Sort(p.remove)
	return p, nil
}

// A dirState is the state on the volume of a path that is a directory in the image.
type dirState int

const (
	// present means that the volume has the directory too, or that the volume is new.
	present dirState = iota
	// willCreate means that the plan creates the directory.
	willCreate
	// removedByUser means that the user has deleted or replaced the directory, so nothing is copied into it.
	removedByUser
)

func (p *plan) folder(dir string, at dirState) error {
	entries, err := os.ReadDir(filepath.Join(p.from, dir))
	if err != nil {
		return p.unlessForbidden(dir, err)
	}
	for _, e := range entries {
		name := path.Join(dir, e.Name())
		if e.Type()&^(fs.ModeDir|fs.ModeSymlink) != 0 || slices.Contains(p.skip, path.Join(p.from, name)) {
			continue
		}
		info, err := e.Info()
		if err == nil {
			err = p.file(name, info, at)
		}
		if err := p.unlessForbidden(name, err); err != nil {
			return err
		}
	}
	return nil
}

func (p *plan) unlessForbidden(name string, err error) error {
	if errors.Is(err, fs.ErrPermission) {
		p.unreadable = append(p.unreadable, path.Join(p.from, name))
		return nil
	}
	return err
}

// file adds the actions for one file, link or directory of the image to the plan.
func (p *plan) file(name string, info fs.FileInfo, at dirState) error {
	was, known := p.before[name]
	now := entry{Stamp: stampOf(info), Sum: was.Sum, Theirs: was.Theirs}
	if !known || now.Stamp != was.Stamp {
		var err error
		if now.Sum, err = sumOf(filepath.Join(p.from, name), info); err != nil {
			return err
		}
	}
	if known && now.Sum == was.Sum && !info.IsDir() && at != willCreate {
		p.after[name] = now
		return nil
	}
	held, err := os.Lstat(filepath.Join(p.to, name))
	inside := removedByUser
	switch absent := errors.Is(err, fs.ErrNotExist); {
	case at == removedByUser:
	case at == willCreate, absent && !known:
		inside = p.add(name, info)
	case err != nil: // The user has deleted it, or made its directory unreadable.
	case info.IsDir() && held.IsDir():
		inside = present
	case known && p.untouched(name) && (!held.IsDir() || p.empties(name)):
		if held.IsDir() || info.IsDir() {
			p.remove = append(p.remove, name)
		}
		inside = p.add(name, info)
	case !known:
		// The volume has a file that the record does not list, so treat it as the user's. The exception is a file that is identical to the
		// image's while a record exists: an interrupted start has copied it.
		now.Theirs = p.before == nil || !p.holds(name, now.Sum)
	}
	p.after[name] = now
	if info.IsDir() {
		return p.folder(name, inside)
	}
	return nil
}

func (p *plan) add(name string, info fs.FileInfo) dirState {
	p.copy = append(p.copy, name)
	p.bytes += (max(info.Size(), 1) + block - 1) / block * block
	return willCreate
}

// untouched reports whether a file on the volume is still identical to the version that the image had at the last start.
func (p *plan) untouched(name string) bool {
	was, known := p.before[name]
	return known && !was.Theirs && filepath.IsLocal(name) && p.reachable(path.Dir(name)) && p.holds(name, was.Sum)
}

// reachable reports whether the path to a directory contains no symlink. Files behind a symlink belong to the user.
func (p *plan) reachable(dir string) bool {
	return dir == "." || p.holds(dir, sum{}) && p.reachable(path.Dir(dir))
}

func (p *plan) holds(name string, want sum) bool {
	file := filepath.Join(p.to, name)
	info, err := os.Lstat(file)
	if err != nil {
		return false
	}
	have, err := sumOf(file, info)
	return err == nil && have == want
}

// empties reports whether a folder of the volume holds nothing but untouched files of the image.
func (p *plan) empties(dir string) bool {
	entries, err := os.ReadDir(filepath.Join(p.to, dir))
	return err == nil && !slices.ContainsFunc(entries, func(e fs.DirEntry) bool {
		name := path.Join(dir, e.Name())
		return !p.untouched(name) || e.IsDir() && !p.empties(name)
	})
}
