package statement

import (
	"cmp"
	"context"

	"github.com/steading-dev/steading/apis/usage"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/client"
)

// People says whose each living environment is, by TENANT/NAME.
type People map[string]string

// readPeople reads the claims that are older than the period's end. Without the right to list claims it knows nobody.
func readPeople(ctx context.Context, c *client.Client, scope client.Scope, p Period) People {
	people := People{}
	claims, _ := c.Claims(ctx, scope, client.Environments, "")
	for _, claim := range claims {
		if e, ok := claim.(*steading.Environment); ok && client.PersonOf(e) != "" && !e.CreationTimestamp.After(p.To) {
			people[client.NameOf(e)] = client.PersonOf(e)
		}
	}
	return people
}

// of returns whose an environment of the statement is, or "". A later one may have the name of one that was deleted.
func (p People) of(t *usage.Tenant, e *usage.Environment) string {
	if !e.Deleted.IsZero() {
		return e.Person
	}
	return cmp.Or(p[t.Name+"/"+e.Name], e.Person)
}
