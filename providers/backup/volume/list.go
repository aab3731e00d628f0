package volume

import (
	"archive/tar"
	"context"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"
	"time"
)

// An Entry is a file, folder, symlink or pipe of a volume.
type Entry struct {
	// Path from the top of the volume, which itself has no entry.
	Path    string
	Mode    fs.FileMode
	Size    int64
	ModTime time.Time
	// Link is the target of a symlink.
	Link string
}

type node struct {
	Entry
	children map[string]*node
}

// find returns the node at a clean path, or nil.
func (n *node) find(name string) *node {
	for part := range strings.SplitSeq(name, "/") {
		if n != nil && part != "." {
			n = n.children[part]
		}
	}
	return n
}

// List returns what a restore would create, each folder before its entries and those by name. It holds all names in memory.
func List(ctx context.Context, layers ...Layer) ([]Entry, error) {
	top := &node{children: map[string]*node{}}
	err := eachMember(ctx, layers, func(name string, member *tar.Header, content io.Reader) error {
		n, err := top.put(name, member)
		if err != nil || member.Typeflag != typeListedDir {
			return err
		}
		names, err := remaining(content)
		maps.DeleteFunc(n.children, func(name string, _ *node) bool { return !names[name] })
		return err
	})
	if err != nil {
		return nil, err
	}
	return top.appendBelow(nil), nil
}

func (n *node) put(name string, member *tar.Header) (*node, error) {
	parent := n.find(path.Dir(name))
	switch {
	case name == ".":
		return n, nil
	case parent == nil || parent.children == nil:
		return nil, fmt.Errorf("%q does not follow its folder in the archive", member.Name)
	}
	added := &node{Entry: Entry{Path: name, Mode: member.FileInfo().Mode(), Size: member.Size, ModTime: member.ModTime}}
	switch {
	case isDir(member):
		added.Mode, added.Size, added.children = added.Mode|fs.ModeDir, 0, map[string]*node{}
		if old := parent.children[path.Base(name)]; old != nil && old.children != nil {
			added.children = old.children
		}
	case member.Typeflag == tar.TypeSymlink:
		added.Link = member.Linkname
	case member.Typeflag == tar.TypeLink:
		if target := n.find(path.Clean(member.Linkname)); target != nil {
			added.Size = target.Size
		}
	}
	parent.children[path.Base(name)] = added
	return added, nil
}

func (n *node) appendBelow(all []Entry) []Entry {
	for _, name := range slices.Sorted(maps.Keys(n.children)) {
		all = n.children[name].appendBelow(append(all, n.children[name].Entry))
	}
	return all
}
