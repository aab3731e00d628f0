package route

import "slices"

// A Team is a tenant's people other than its owners.
type Team struct {
	// All are the members and viewers.
	All Subjects `json:"all,omitzero"`
	// Invited are the environment's person, and those with whom it is shared. They count only while they are among All.
	Invited Subjects `json:"invited,omitzero"`
}

// Admits reports whether a user passes a login of [AccessOwners] or [AccessTeam] as one of the team.
func (t Team) Admits(access Access, user string, groups []string) bool {
	return t.All.Include(user, groups) && (access == AccessTeam || t.Invited.Include(user, groups))
}

// Among returns those of a user's groups that Admits needs. Sharing with a group thus tells a tenant nothing about strangers.
func (t Team) Among(user string, groups []string) []string {
	if !t.All.Include(user, groups) {
		return nil
	}
	return slices.Concat(t.All.Among(groups), t.Invited.Among(groups))
}
