package syncdir

import (
	"path"
	"slices"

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

// successors indexes the files that were created in the environment by their traits. The environment reports a rename as a deletion and a
// new file, so a deletion must not be applied if the disk cannot store the new file.
type successors map[trait][]*Incoming

func successorsIn(all []*Incoming) successors {
	s := successors{}
	for _, in := range all {
		if in.Kind != 0 && in.New {
			for _, t := range traitsOf(in.Path, in.Size) {
				s[t] = append(s[t], in)
			}
		}
	}
	return s
}

// find returns a new file that may be the deleted file, and for which matches is true. It returns nil if there is none. size is the size of
// the deleted file.
func (s successors) find(deletion *Incoming, size int64, matches func(*Incoming) bool) *Incoming {
	for _, t := range traitsOf(deletion.Path, size) {
		if i := slices.IndexFunc(s[t], matches); i >= 0 {
			return s[t][i]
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
