package folder

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/steading-dev/steading/agent/filesync"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// A Tree is what one scan has found.
type Tree struct {
	// Bytes is the room that the files take on a volume.
	Bytes int64
	// Left are the outermost paths that are not sent, and Ignored those that are sent although git ignores them. Both are as they are shown.
	Left    map[Reason][]string
	Ignored []string
	// SentKeys are private keys that are sent although git does not track them, as they are shown.
	SentKeys []string

	// files and left are by their paths on the volume.
	files map[string]file
	left  map[string]Reason
	// unread are paths of the volume of which nothing is known, so nothing below them is removed.
	unread []string
}

// HasFolder reports whether the tree has a folder at a path of the volume.
func (t *Tree) HasFolder(name string) bool { return t.files[name].Kind == filesync.Folder }

// A file is also a folder or a link. Its sum is zero until it is needed.
type file struct {
	filesync.Entry
	local string
	stamp stamp
	// linkAsText is a link that git has checked out as a file with its target.
	linkAsText bool
	// guessed is true if its mode is not the file system's.
	guessed bool
}

// Changed reports whether anything at or below a path of the volume was written, made or removed since an earlier scan.
func (t *Tree) Changed(before *Tree, below string) bool {
	for _, pair := range [][2]*Tree{{t, before}, {before, t}} {
		for name, f := range pair[0].files {
			if pair[1].files[name] != f && filesync.Within(name, below) {
				return true
			}
		}
	}
	return false
}

// leavesOut reports whether a path of the volume, or a folder above it, is left out on purpose.
func (t *Tree) leavesOut(name string) bool {
	for ; name != "."; name = path.Dir(name) {
		if t.left[name] != "" {
			return true
		}
	}
	return false
}

// largest names the three folders with the most of something, such as bytes.
func (t *Tree) largest(p *Plan, amountOf func(file) int64, format func(int64) string) string {
	amounts := map[string]int64{}
	for _, f := range t.files {
		shown := p.shown(f.local)
		own := strings.TrimLeft(shown, "./")
		first, _, _ := strings.Cut(own, "/")
		amounts[shown[:len(shown)-len(own)]+first] += amountOf(f)
	}
	names := slices.SortedFunc(maps.Keys(amounts), func(a, b string) int { return cmp.Or(cmp.Compare(amounts[b], amounts[a]), cmp.Compare(a, b)) })
	names = names[:min(len(names), 3)]
	for i, name := range names {
		names[i] += " (" + format(amounts[name]) + ")"
	}
	return strings.Join(names, ", ")
}

// Largest names the three folders or files that take the most room.
func (t *Tree) Largest(p *Plan) string {
	return t.largest(p, func(f file) int64 { return roomOf(f.Size) }, terminal.Bytes)
}

// roomOf counts whole blocks, as common file systems do.
func roomOf(size int64) int64 {
	const block = 4096
	return (max(size, 1) + block - 1) / block * block
}
