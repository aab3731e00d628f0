package filesync

import (
	"path"
	"slices"
	"strings"
)

// A SeedMount is a writable bind mount that is synced in a seed, and that a copy of the seed has without sync.
type SeedMount struct {
	// From and To are the mount's subpaths in the seed and in the copy.
	From string `json:"from"`
	To   string `json:"to"`
	// Empty is true if the copy's repository has no files for the mount.
	Empty bool `json:"empty,omitempty"`
}

// A Seeding moves the data that a synced seed's services have written to the volume of a copy without sync. The caller unpacks the
// [Seeding.Paths] of the seed's volume, and then calls [Seeding.Load].
//
// The seed's record identifies the files that came from a computer. They are never loaded, because the copy runs its own version of the
// repository, and must not get a developer's untracked files. All other files of a mount are data, unless the mount has received source
// code. Build output cannot be recognized reliably, so such a mount contributes only its SQLite databases and its data directories.
type Seeding struct {
	Mounts []SeedMount

	// code holds the source files that were sent, and their parent directories. It is nil until the seed's record is read.
	code map[string]bool
	// presumed holds the mounts whose files were skipped before the record was read.
	presumed map[string]bool
}

// A role is the purpose of a path in a mount.
type role int

const (
	roleData role = iota
	// roleProject is source code, or a file next to source code.
	roleProject
	// roleBuilt is a dependency or build output.
	roleBuilt
)

// Paths returns the paths to unpack, relative to the root of the seed's volume.
func (s *Seeding) Paths() []string {
	all := []string{recordFile}
	for _, m := range s.Mounts {
		all = append(all, path.Join(dataFolder, m.From))
	}
	return all
}

// Skips reports whether a path of the seed's volume does not need to be unpacked. Dependencies may be too large for the copy's volume.
func (s *Seeding) Skips(file string) bool {
	name, isSynced := strings.CutPrefix(file, dataFolder+"/")
	var inner SeedMount
	for _, m := range s.Mounts {
		if Within(m.From, name) {
			return false
		}
		if Within(name, m.From) && len(m.From) > len(inner.From) {
			inner = m
		}
	}
	if !isSynced || inner.From == "" || s.roleOf(inner, name) != roleBuilt {
		return false
	}
	if s.code == nil && !IsBuiltFolder(path.Base(inner.From)) {
		if s.presumed == nil {
			s.presumed = map[string]bool{}
		}
		s.presumed[inner.From] = true
	}
	return true
}

// roleOf returns the role of a path that is in the seed's mount m, and not in a nested mount.
func (s *Seeding) roleOf(m SeedMount, name string) role {
	inDataFolder := false
	at := path.Dir(m.From)
	for base := range strings.SplitSeq(path.Base(m.From)+name[len(m.From):], "/") {
		at = path.Join(at, base)
		switch {
		case IsBuiltFolder(base):
			return roleBuilt
		case IsDataFolder(base) && !s.code[at], at == m.From && s.code != nil && !s.code[at]:
			return roleData
		}
		inDataFolder = inDataFolder || IsDataFolder(base)
	}
	if isSQLite(name) || inDataFolder && !s.code[name] && !isSource(name) {
		return roleData
	}
	return roleProject
}

// isMounted reports whether a path of the seed is the root of a mount.
func (s *Seeding) isMounted(name string) bool {
	return slices.ContainsFunc(s.Mounts, func(m SeedMount) bool { return m.From == name })
}

// inCopy returns the path in the copy that corresponds to a path in the seed.
func (m SeedMount) inCopy(name string) string { return m.To + name[len(m.From):] }

// inSeed is the inverse of [SeedMount.inCopy].
func (m SeedMount) inSeed(name string) string { return m.From + name[len(m.To):] }
