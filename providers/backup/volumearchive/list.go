package volumearchive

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
	// Path is relative to the volume's root. The root itself is never listed as an Entry.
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
	// members holds the sequence numbers of the archive member that creates this entry, and of the members that the entry is a hard link
	// to. Members are numbered from the start of the first layer.
	members []int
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

// List returns the entries that a restore would create. Each folder precedes its entries, which are sorted by name. It holds all names in
// memory.
func List(ctx context.Context, layers ...Layer) ([]Entry, error) {
	return ListSome(ctx, everything, layers...)
}

func everything(string) bool { return true }

// ListSome is like [List], but lists only the paths for which wanted returns true. wanted must also accept their parent folders. A hard
// link to a file that is not wanted is listed with size zero.
func ListSome(ctx context.Context, wanted func(name string) bool, layers ...Layer) (all []Entry, _ error) {
	top, err := readTree(ctx, wanted, layers)
	if err != nil {
		return nil, err
	}
	top.eachBelow(func(n *node) { all = append(all, n.Entry) })
	return all, nil
}

// lastingMembers returns the numbers of the members that no later pass replaces or deletes.
func lastingMembers(ctx context.Context, layers []Layer) (map[int]bool, error) {
	top, err := readTree(ctx, everything, layers)
	lasting := map[int]bool{}
	top.eachBelow(func(n *node) {
		for _, number := range n.members {
			lasting[number] = true
		}
	})
	return lasting, err
}

func readTree(ctx context.Context, wanted func(string) bool, layers []Layer) (*node, error) {
	top, number := &node{children: map[string]*node{}}, 0
	err := eachMember(ctx, layers, func(name string, member *tar.Header, content io.Reader) error {
		if number++; name != "." && !wanted(name) {
			return nil
		}
		n, err := top.put(name, member, number)
		if err != nil || member.Typeflag != typeListedDir {
			return err
		}
		names, err := remaining(content)
		maps.DeleteFunc(n.children, func(name string, _ *node) bool { return !names[name] })
		return err
	})
	return top, err
}

func (n *node) put(name string, member *tar.Header, number int) (*node, error) {
	parent := n.find(path.Dir(name))
	switch {
	case name == ".":
		return n, nil
	case parent == nil || parent.children == nil:
		return nil, fmt.Errorf("%q does not follow its parent directory in the archive", member.Name)
	}
	added := &node{Entry: Entry{Path: name, Mode: member.FileInfo().Mode(), Size: member.Size, ModTime: member.ModTime}, members: []int{number}}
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
			added.Size, added.members = target.Size, append(added.members, target.members...)
		}
	}
	parent.children[path.Base(name)] = added
	return added, nil
}

func (n *node) eachBelow(visit func(*node)) {
	for _, name := range slices.Sorted(maps.Keys(n.children)) {
		visit(n.children[name])
		n.children[name].eachBelow(visit)
	}
}
