package syncdir

import (
	"cmp"
	"path"

	"github.com/steading-dev/steading/kubectl/cli/filename"
)

// A trait is a property that a file usually keeps when it is moved or renamed: its base name, or its size.
type trait struct {
	base string
	size int64
}

func traitsOf(name string, size int64) []trait {
	return []trait{{base: filename.Fold(path.Base(name))}, {size: size}}
}

// successors indexes the new files of the environment that the disk cannot store by their traits. The environment reports a rename as a
// deletion and a new file, so a deletion must not be applied if one of these files may be the deleted file.
type successors map[trait]*Incoming

// note adds those of the changes that are new files, and are known not to be storable.
func (s successors) note(changes ...*Incoming) {
	for _, in := range changes {
		if in.New && in.Unstorable() {
			for _, t := range traitsOf(in.Path, in.Size) {
				s[t] = cmp.Or(s[t], in)
			}
		}
	}
}

// find returns a new file that may be the deleted file, or nil. size is the size of the deleted file.
func (s successors) find(deletion *Incoming, size int64) *Incoming {
	for _, t := range traitsOf(deletion.Path, size) {
		if s[t] != nil {
			return s[t]
		}
	}
	return nil
}

// deletionsLast returns the changes in the order in which they are applied. A deletion comes after the other changes, so that their results
// are known, unless it frees a name for one of them.
func deletionsLast(all []*Incoming) []*Incoming {
	var first, last []*Incoming
	needed := map[string]bool{}
	for _, in := range all {
		for name := filename.Fold(in.Path); in.Kind != 0 && !needed[name]; name = path.Dir(name) {
			needed[name] = true
		}
	}
	for _, in := range all {
		if in.Kind == 0 && !needed[filename.Fold(in.Path)] {
			last = append(last, in)
		} else {
			first = append(first, in)
		}
	}
	return append(first, last...)
}
