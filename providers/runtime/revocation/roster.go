package revocation

import (
	"slices"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
	"github.com/steading-dev/steading/providers/runtime/gating"
)

// A roster says who may enter an environment: the owners, and whoever is both a member and a worker.
type roster struct{ owners, members, workers route.Subjects }

func rosterOf(owners, members []steading.Subject, people steading.People) roster {
	r := roster{owners: gating.Subjects(owners), members: gating.Subjects(members)}
	for _, c := range people.Invited() {
		if c.May == steading.MayWork {
			r.workers.Add(c.Kind, "", c.Name)
		}
	}
	return r
}

// lostBy reports whether somebody may have lost access with the next roster. The platform does not know who is in a group.
func (r roster) lostBy(next roster) bool {
	return !isEmpty(without(r.owners, next.owners)) ||
		mayOverlap(without(r.members, next.members), r.workers) ||
		mayOverlap(without(r.workers, next.workers), r.members)
}

func without(all, some route.Subjects) route.Subjects {
	rest := func(all, some []string) []string {
		return slices.DeleteFunc(slices.Clone(all), func(name string) bool { return slices.Contains(some, name) })
	}
	return route.Subjects{Users: rest(all.Users, some.Users), Groups: rest(all.Groups, some.Groups)}
}

func isEmpty(s route.Subjects) bool { return len(s.Users)+len(s.Groups) == 0 }

func mayOverlap(a, b route.Subjects) bool {
	if isEmpty(a) || isEmpty(b) {
		return false
	}
	return len(a.Groups)+len(b.Groups) > 0 || slices.ContainsFunc(a.Users, func(user string) bool { return b.Include(user, nil) })
}
