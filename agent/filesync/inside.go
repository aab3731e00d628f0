//go:build linux

package filesync

import (
	"io/fs"
	"path"
	"slices"
)

// A changeScan scans the volume for changes made by processes in the environment.
type changeScan struct {
	*round
	seen    map[string]bool
	changes []Change
}

// inside implements [Client.RemoteChanges].
func (r *round) inside(paths []string) []Change {
	s := changeScan{round: r, seen: make(map[string]bool, len(r.record.entries))}
	for _, name := range paths {
		if info := r.stat(name); info != nil && !s.seen[name] {
			s.visit(name, info, true)
		}
	}
	for name := range r.record.entries {
		if !s.seen[name] && (s.seen[path.Dir(name)] || slices.Contains(paths, name)) && r.stat(name) == nil {
			s.changes = append(s.changes, Change{Path: name})
		}
	}
	return s.changes[:min(len(s.changes), MaxFiles)]
}

func (s *changeScan) visit(name string, info fs.FileInfo, asked bool) {
	was, known := s.record.entries[name]
	s.seen[name] = true
	switch kind := KindOf(info.Mode()); {
	case kind == 0, len(s.changes) >= MaxFiles, len(name) > maxText:
	case kind == Folder && (asked || was.Kind == Folder):
		entries, _ := List(s.path(name)) // On error, treat the directory as empty: it was just deleted.
		for _, info := range entries {
			if child := name + "/" + info.Name(); !s.seen[child] {
				s.visit(child, info, false)
			}
		}
	case known && kind == File && stampOf(info) == was.stamp:
	case !s.hasContent(name, info, was.Entry):
		s.changes = append(s.changes, Change{Path: name, Entry: entryOf(info)})
	case kind == File: // Only the stamp differs, as after a restore. Update it to save a read next time.
		s.record.set(name, recordEntry{Entry: was.Entry, stamp: stampOf(info)})
	}
}
