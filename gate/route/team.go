package route

import "slices"

// A Team is a tenant's users other than its owners.
type Team struct {
	// All are the members and viewers.
	All Subjects `json:"all,omitzero"`
	// Invited are the user in the Environment's spec.person, and the users and groups in its spec.sharedWith. They are admitted only while
	// they are also in All.
	Invited Subjects `json:"invited,omitzero"`
}

// Admits reports whether a user is admitted as a team member under [AccessOwners] or [AccessTeam].
func (t Team) Admits(access Access, user string, groups []string) bool {
	return t.All.Include(user, groups) && (access == AccessTeam || t.Invited.Include(user, groups))
}

// Among returns the user's groups that Admits needs. It returns none for a user outside the team, so that sharing with a group discloses
// nothing about other users to a tenant.
func (t Team) Among(user string, groups []string) []string {
	if !t.All.Include(user, groups) {
		return nil
	}
	return slices.Concat(t.All.Among(groups), t.Invited.Among(groups))
}
