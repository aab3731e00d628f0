package catalog

import (
	"context"
	"encoding/json"
	"fmt"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// ErrAnotherPerson says that a bundle is the tenant's, but not open to the member who would get its data.
var ErrAnotherPerson = errors.New("the backup is somebody else's")

// PeopleOf returns those whom the claim in a signed manifest names. A bundle that names nobody is the owners'.
func PeopleOf(m bundle.Manifest) steading.People {
	var claim struct {
		Spec steading.People `json:"spec"`
	}
	if json.Unmarshal(m.Claim, &claim) != nil {
		return steading.People{}
	}
	return claim.Spec
}

// bundleFor opens a bundle, and refuses it if its data would reach the wrong person.
func (c *Catalog) bundleFor(ctx context.Context, who *steading.Requester, id string) (*bundle.Bundle, error) {
	b, err := c.Bundle(ctx, id)
	switch {
	case err != nil:
	case who != nil:
		err = c.checkMember(ctx, b.Manifest, *who)
	case c.Target != nil:
		err = checkNamesake(b.Manifest, c.Target)
	}
	if err != nil {
		return nil, err
	}
	return b, nil
}

// checkMember admits the bundle's person. It admits a colleague who could work in or copy the environment then, for as long as they still can.
func (c *Catalog) checkMember(ctx context.Context, m bundle.Manifest, who steading.Requester) error {
	then := PeopleOf(m)
	if !then.LetsCopy(who.User, who.Groups) {
		return fmt.Errorf("%w: when backup %s was made, %s belonged to %s and was not shared with you for work or copies; use a later backup, or ask an owner",
			ErrAnotherPerson, m.Export, m.Environment, then.Whose())
	}
	if then.Person == who.User {
		return nil
	}
	now := &steading.Environment{}
	err := c.client.Get(ctx, client.ObjectKey{Namespace: names.TenantNamespace(c.Tenant.Tenant), Name: m.Environment}, now)
	if client.IgnoreNotFound(err) != nil {
		return errors.Wrapf(err, "cannot read with whom %s is shared", m.Environment)
	}
	if string(now.UID) != m.EnvironmentUID || !now.Spec.LetsCopy(who.User, who.Groups) {
		return fmt.Errorf("%w: %s belongs to %s, and its environment is no longer shared with you for work or copies; ask them for a copy",
			ErrAnotherPerson, m.Export, then.Whose())
	}
	return nil
}

// checkNamesake keeps an owner from giving a member the data of an earlier environment, whose name that member has taken.
func checkNamesake(m bundle.Manifest, target *steading.Environment) error {
	then, person := PeopleOf(m), target.Spec.Person
	if person == "" || person == then.Person || m.EnvironmentUID == string(target.UID) {
		return nil
	}
	return fmt.Errorf("%w: %s is of an earlier %s, which belonged to %s, and this one belongs to %s; to get its data: kubectl steading clone %[3]s NEW --from %[2]s",
		ErrAnotherPerson, m.Export, m.Environment, then.Whose(), person)
}
