package share

import (
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// LogsWithMembers adds an entry to spec.sharedWith that lets all members of the tenant read an environment's logs. If that group already
// has an entry, the entry is left unchanged.
func LogsWithMembers(p *steading.People) {
	if members := steading.MembersReadLogs(); indexOf(p.SharedWith, members.Kind, members.Name) < 0 {
		p.SharedWith = append(p.SharedWith, members)
	}
}
