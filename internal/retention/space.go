package retention

import (
	"cmp"
	"slices"
)

// A Worth classifies the backups that doctor can suggest, in the order in which it suggests them.
type Worth int

// Worths of backups.
const (
	// Routine is a scheduled backup.
	Routine Worth = iota
	// Requested is a backup that a user requested.
	Requested
	// BeforeLoss is a backup that has data which a later backup does not have, or that is at least twice as large as the newest one.
	BeforeLoss
)

// WorthOf classifies a backup.
func (s *State) WorthOf(b Backup) Worth {
	history := s.indexed().byKey[b.Key()]
	newest := slices.IndexFunc(history, func(n Backup) bool {
		return s.succeeds(n, b) && n.Export.Spec.Files == b.Export.Spec.Files && s.Owner(n) == s.Owner(b)
	})
	switch {
	case len(b.Hold.Losses) > 0, newest >= 0 && b.WholeSize > 0 && history[newest].WholeSize <= b.WholeSize/2:
		return BeforeLoss
	case !b.Scheduled:
		return Requested
	default:
		return Routine
	}
}

// FreeSpace chooses stored backups whose deletion frees the wanted number of bytes, or as many as possible. It chooses by worth and then by
// age, and a full backup only together with its incremental backups. bundles holds the bundles in the store.
func (s *State) FreeSpace(bundles map[string]bool, wanted int64) (chosen []Backup, size int64) {
	s.Stored = bundles
	stored := slices.DeleteFunc(slices.Clone(s.Backups), func(b Backup) bool { return !s.Stored[b.Bundle] })
	deletable := s.Decide(Space, stored).Delete
	groups, worth := map[Backup][]Backup{}, map[Backup]Worth{}
	for _, b := range deletable {
		groups[b] = s.withDependents(b)
		for _, member := range groups[b] {
			worth[b] = max(worth[b], s.WorthOf(member))
		}
	}
	slices.SortFunc(deletable, func(a, b Backup) int { return cmp.Or(cmp.Compare(worth[a], worth[b]), newestFirst(b, a)) })
	taken := map[string]bool{}
	for _, b := range deletable {
		if size >= wanted {
			break
		}
		for _, member := range groups[b] {
			if !taken[member.Bundle] {
				taken[member.Bundle] = true
				chosen = append(chosen, member)
				size += member.Size
			}
		}
	}
	return chosen, size
}

// withDependents returns a backup, and the stored backups that depend on it directly or indirectly.
func (s *State) withDependents(b Backup) []Backup {
	group := []Backup{b}
	for i := 0; i < len(group); i++ {
		for _, dependent := range slices.Backward(s.indexed().byBase[group[i].Bundle]) {
			if s.Stored[dependent.Bundle] && !slices.Contains(group, dependent) {
				group = append(group, dependent)
			}
		}
	}
	return group
}
