package filecopy

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/steading-dev/steading/internal/client/sftperror"
)

// An item is a folder, a file or a link to copy.
type item struct {
	from, to string
	info     fs.FileInfo
	// inPlace is set for a destination that the user named and that must not be replaced: a device, a pipe, or a link.
	inPlace bool
	// named is true if the user has chosen the name of the destination.
	named bool
	// depth is the number of copied directories above the item.
	depth int
	// contents holds the items in a directory.
	contents *[]item
}

// A plan holds the items to copy.
type plan struct {
	sources      []item
	files, bytes atomic.Int64

	mu sync.Mutex
	// skipped contains an error for each item that cannot be copied.
	skipped []error
}

// An invalidNameError holds the path of a source whose name the destination cannot store.
type invalidNameError string

func (e invalidNameError) Error() string {
	return fmt.Sprintf("%q is not copied: the file name is not valid at the destination", string(e))
}

func (j Job) newPlan(ctx context.Context) (*plan, error) {
	there, err := j.To.Stat(j.Destination)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("cannot use %s: %w", j.Destination, sftperror.Cause(err))
	}
	intoFolder := err == nil && there.IsDir()
	p := &plan{}
	j.Sources, err = j.expandedSources()
	if err != nil {
		return nil, err
	}
	var sources []item
	for _, source := range j.Sources {
		switch top, err := j.top(source, intoFolder); {
		case errors.As(err, new(invalidNameError)):
			p.skip(err)
		case err != nil:
			return nil, err
		default:
			sources = append(sources, top)
		}
	}
	return p, j.walk(ctx, p, sources)
}

func (j Job) expandedSources() (all []string, _ error) {
	for _, source := range j.Sources {
		matches, err := j.From.expand(source)
		if err != nil {
			return nil, err
		}
		all = append(all, matches...)
	}
	return all, nil
}

// top returns the item for a source, including its destination path. Like cp, it follows a symlink that the user names.
func (j Job) top(source string, intoFolder bool) (item, error) {
	info, err := j.From.Stat(source)
	if errors.Is(err, fs.ErrNotExist) && strings.ContainsAny(source, "*?") {
		return item{}, fmt.Errorf("there is no file %s, and cp does not expand wildcards: copy the directory, or use scp", source)
	}
	if err != nil {
		return item{}, fmt.Errorf("cannot read %s: %w", source, sftperror.Cause(err))
	}
	top := item{from: source, to: j.Destination, info: info, named: true}
	_, base := j.From.split(j.From.Join(source))
	if _, last := j.From.split(strings.TrimRight(strings.TrimRight(source, "/"), string(os.PathSeparator))); last == "." || last == ".." || last == "" {
		base = "" // Copy the directory's contents.
	}
	parent, named := j.To.split(j.Destination)
	if !intoFolder && named != "" && parent != "" {
		if _, err := j.To.Stat(parent); errors.Is(err, fs.ErrNotExist) {
			return top, fmt.Errorf("there is no directory %s to copy into: create it first", parent)
		}
	}
	switch {
	case intoFolder && base == "":
		top.inPlace = true
	case intoFolder && !j.To.isValidName(base):
		return top, invalidNameError(source)
	case intoFolder:
		top.to = j.To.Join(j.Destination, base)
		top.named = false
	case len(j.Sources) > 1, named == "" && !info.IsDir():
		return top, fmt.Errorf("there is no directory %s to copy into: create it first", j.Destination)
	case !info.IsDir():
		there, err := j.To.Lstat(j.Destination)
		top.inPlace = err == nil && !there.Mode().IsRegular()
	}
	return top, nil
}

// walk adds the sources and all their contents to the plan. It lists the directories of one level concurrently.
func (j Job) walk(ctx context.Context, p *plan, sources []item) error {
	p.sources = p.add(sources)
	for level := p.sources; len(level) > 0; {
		dirs := slices.DeleteFunc(slices.Clone(level), func(it item) bool { return !it.info.IsDir() })
		err := eachConcurrently(ctx, dirs, func(_ context.Context, dir item) error {
			*dir.contents = p.add(j.list(p, dir))
			return nil
		})
		if err != nil {
			return err
		}
		level = nil
		for _, dir := range dirs {
			level = append(level, *dir.contents...)
		}
	}
	return nil
}

// list returns the items in a directory.
func (j Job) list(p *plan, dir item) (items []item) {
	entries, err := j.From.ReadDir(dir.from)
	if err != nil {
		p.skip(fmt.Errorf("cannot list %s: %w", dir.from, sftperror.Cause(err)))
	}
	// Sort the entries, so that each copy stores the same one of two colliding names.
	slices.SortFunc(entries, func(a, b fs.FileInfo) int { return strings.Compare(a.Name(), b.Name()) })
	for _, e := range entries {
		if j.To.isValidName(e.Name()) {
			items = append(items, item{from: j.From.Join(dir.from, e.Name()), to: j.To.Join(dir.to, e.Name()), info: e, depth: dir.depth + 1})
		} else {
			p.skip(invalidNameError(dir.from + "/" + e.Name()))
		}
	}
	return items
}

// add counts the items that can be copied, and returns them.
func (p *plan) add(items []item) (added []item) {
	for _, it := range items {
		switch it.info.Mode().Type() {
		case fs.ModeDir:
			it.contents = new([]item)
		case fs.ModeSymlink:
			p.files.Add(1)
		case 0:
			p.files.Add(1)
			p.bytes.Add(it.info.Size())
		default:
			p.skip(fmt.Errorf("%s is not copied: it is a socket, a pipe or a device", it.from))
			continue
		}
		added = append(added, it)
	}
	return added
}

func (p *plan) skip(err error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.skipped = append(p.skipped, err)
}
