//go:build linux

package filesync

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
)

// ErrSkippedData is returned by [Seeding.Load] if the seed's record shows that [Seeding.Skips] has skipped data. The copy is unchanged.
// The caller must unpack the paths again with the same Seeding, which then does not skip that data.
var ErrSkippedData = errors.New("some of the seed's data was not unpacked")

// A selection deletes everything but the data from the unpacked files of a seed.
type selection struct {
	*Seeding
	seed *round
	// modified holds the entries that were sent for the files that a service has modified since, by their paths in the copy.
	modified map[string]Entry
	// omitted lists the deleted files that the copy's repository does not provide either, by their paths in the seed.
	omitted []string
}

// selectData runs a selection on the unpacked files.
func (s *Seeding) selectData(unpacked string) (_ *selection, err error) {
	seed, err := beginRound(unpacked, 0o777, &record{file: filepath.Join(unpacked, recordFile)})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, seed.end()) }()
	if _, err := seed.record.open(); err != nil {
		return nil, err
	}
	if err := s.findCode(seed.record); err != nil {
		return nil, err
	}
	sel := &selection{Seeding: s, seed: seed, modified: map[string]Entry{}}
	for _, m := range s.Mounts {
		if IsBuiltFolder(path.Base(m.From)) {
			sel.omitted = append(sel.omitted, m.From)
		}
		if info := seed.stat(m.From); info != nil {
			if err := sel.visit(m, m.From, info); err != nil {
				return nil, err
			}
		}
	}
	sel.seed = nil // Release the record, because the pod's memory has to hold the copy's record next.
	slices.Sort(sel.omitted)
	return sel, nil
}

// findCode sets s.code, and returns [ErrSkippedData] if a mount was wrongly presumed to have source code.
func (s *Seeding) findCode(sent *record) error {
	s.code = map[string]bool{}
	for name, e := range sent.entries {
		if e.Kind == File && !e.Adopted() && isSource(name) {
			for ; name != "." && !s.code[name]; name = path.Dir(name) {
				s.code[name] = true
			}
		}
	}
	for name := range s.presumed {
		if !s.code[name] {
			s.presumed = nil
			return ErrSkippedData
		}
	}
	return nil
}

func (s *selection) visit(m SeedMount, name string, info fs.FileInfo) error {
	if !info.IsDir() {
		if s.keeps(m, name, info) {
			return nil
		}
		return os.Remove(s.seed.path(name))
	}
	entries, err := List(s.seed.path(name))
	if err != nil {
		return err
	}
	for _, info := range entries {
		if child := name + "/" + info.Name(); !s.isMounted(child) {
			if err := s.visit(m, child, info); err != nil {
				return err
			}
		}
	}
	if _, sent := s.seed.record.entries[name]; sent && name != m.From || s.roleOf(m, name) != roleData {
		_ = syscall.Rmdir(s.seed.path(name)) // A directory that contains data stays.
	}
	return nil
}

// keeps reports whether a file or link is loaded into the copy.
func (s *selection) keeps(m SeedMount, name string, info fs.FileInfo) bool {
	was, known := s.seed.record.entries[name]
	sent := known && !was.Adopted()
	switch role := s.roleOf(m, name); {
	case role == roleBuilt, strings.Contains(path.Base(name), ConflictSuffix), known && isSetting(name):
		return false
	case s.seed.hasContent(name, info, was.Entry) && (sent || role != roleData):
		if m.Empty {
			s.omitted = append(s.omitted, name)
		}
		return false
	case role != roleData:
		if info.Size() > 0 { // An empty file is probably a mount point.
			s.omitted = append(s.omitted, name)
		}
		return false
	case known && was.Kind == File:
		was.Mode = ModeOf(name, was.Mode, false)
		s.modified[m.inCopy(name)] = was.Entry
	}
	return true
}
