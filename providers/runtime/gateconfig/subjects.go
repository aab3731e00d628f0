package gateconfig

import (
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/route"
)

// Subjects converts a Tenant's subjects to the gate's format.
func Subjects(of []steading.Subject) (all route.Subjects) {
	for _, s := range of {
		all.Add(s.Kind, s.Namespace, s.Name)
	}
	return all
}

// Team returns a tenant's members and viewers, together with the users that one environment has invited.
func Team(all []steading.Subject, invited []steading.Colleague) route.Team {
	t := route.Team{All: Subjects(all)}
	for _, c := range invited {
		t.Invited.Add(c.Kind, "", c.Name)
	}
	return t
}
