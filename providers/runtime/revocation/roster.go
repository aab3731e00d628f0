package revocation

import (
	"slices"

	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/runtime/gateconfig"
)

// FirstRoster returns the initial roster of an environment, which contains only the owners. Most environments never have other users. The
// Boundary controller records this roster together with its first status, so that a new environment needs no additional write.
func FirstRoster(p v1alpha1.BoundaryParameters) *v1alpha1.Roster {
	return new(rosterOf(p.Owners, nil, steading.People{}))
}

func rosterOf(owners, members []steading.Subject, people steading.People) v1alpha1.Roster {
	r := v1alpha1.Roster{Owners: v1alpha1.Principals(gateconfig.Subjects(owners))}
	var workers route.Subjects
	for _, c := range people.Invited() {
		if c.May == steading.MayWork {
			workers.Add(c.Kind, "", c.Name)
		}
	}
	r.Workers = v1alpha1.Principals(workers)
	if !isEmpty(r.Workers) {
		r.Members = v1alpha1.Principals(gateconfig.Subjects(members))
	}
	return r
}

// accessLost reports whether a user may have lost access between two rosters. It returns true when in doubt, because the platform cannot
// see which users belong to a group.
func accessLost(last, next v1alpha1.Roster) bool {
	return !isEmpty(without(last.Owners, next.Owners)) ||
		mayOverlap(without(last.Members, next.Members), last.Workers) ||
		mayOverlap(without(last.Workers, next.Workers), last.Members)
}

func without(all, some v1alpha1.Principals) v1alpha1.Principals {
	rest := func(all, some []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(some, name) })
	}
	return v1alpha1.Principals{Users: rest(all.Users, some.Users), Groups: rest(all.Groups, some.Groups)}
}

func isEmpty(p v1alpha1.Principals) bool { return len(p.Users)+len(p.Groups) == 0 }

func mayOverlap(a, b v1alpha1.Principals) bool {
	if isEmpty(a) || isEmpty(b) {
		return false
	}
	return len(a.Groups)+len(b.Groups) > 0 || slices.ContainsFunc(a.Users, func(user string) bool { return slices.Contains(b.Users, user) })
}
