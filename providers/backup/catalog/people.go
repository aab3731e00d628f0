package catalog

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// ErrAnotherPerson indicates that a bundle belongs to the tenant, but the member who would receive its data may not access it.
var ErrAnotherPerson = errors.New("the backup belongs to another user")

// reasonNotShared is the reason recorded for an artifact that is withheld from the requester.
const reasonNotShared = "NotShared"

// PeopleOf returns the users named by the claim in a signed manifest. A bundle that names no user belongs to the tenant's owners.
func PeopleOf(m bundle.Manifest) steading.People {
	var claim struct {
		Spec steading.People `json:"spec"`
	}
	if json.Unmarshal(m.Claim, &claim) != nil {
		return steading.People{}
	}
	return claim.Spec
}

// bundleFor opens a bundle, and returns the part of it that [Catalog.Disclose] allows.
func (c *Catalog) bundleFor(ctx context.Context, who *steading.Requester, id string) (*bundle.Bundle, error) {
	b, err := c.Bundle(ctx, id)
	if err != nil {
		return nil, err
	}
	return c.Disclose(ctx, b, who)
}

// Disclose returns the part of a bundle that a requester gets, or [ErrAnotherPerson]. Listings, downloads, clones and restores all
// depend on this decision. A nil requester is an owner.
//
// A member who may only copy the environment gets the bundle without the Secrets and ConfigMaps that its claim names. The Secrets of
// charts stay, because they hold the passwords of the databases in the bundle.
func (c *Catalog) Disclose(ctx context.Context, b *bundle.Bundle, who *steading.Requester) (*bundle.Bundle, error) {
	if who == nil {
		if err := checkNamesake(b.Manifest, c.Target); err != nil {
			return nil, err
		}
		return b, nil
	}
	may, err := c.permission(ctx, b.Manifest, *who)
	if err != nil {
		return nil, err
	}
	if may == steading.MayWork {
		return b, nil
	}
	return b.Without(bundle.Omission{
		Name: bundle.Path(SecretsKind, "", ClaimSecrets), Reason: reasonNotShared,
		Message: "the environment is shared with you only for copying, and a copy does not include the Secrets and ConfigMaps that the claim refers to",
	}), nil
}

// SecretsWithheld reports whether [Catalog.Disclose] has removed the claim's Secrets from a bundle.
func SecretsWithheld(m bundle.Manifest) bool {
	return slices.ContainsFunc(m.NotIncluded, func(o bundle.Omission) bool { return o.Reason == reasonNotShared })
}

// permission returns MayWork or MayCopy. The user who owns the bundle always has MayWork. Any other member has the lesser of their
// permission at the time of the backup and their current permission.
func (c *Catalog) permission(ctx context.Context, m bundle.Manifest, who steading.Requester) (steading.Permission, error) {
	then := PeopleOf(m)
	if !then.LetsCopy(who.User, who.Groups) {
		return "", fmt.Errorf("%w: when backup %s was taken, %s belonged to %s and was not shared with you to work in or to copy; use a later backup, or ask an owner",
			ErrAnotherPerson, m.Export, m.Environment, then.Whose())
	}
	if then.Person == who.User {
		return steading.MayWork, nil
	}
	now := &steading.Environment{}
	err := c.client.Get(ctx, client.ObjectKey{Namespace: names.TenantNamespace(c.Tenant.Tenant), Name: m.Environment}, now)
	if client.IgnoreNotFound(err) != nil {
		return "", errors.Wrapf(err, "cannot read the sharing settings of %s", m.Environment)
	}
	if string(now.UID) != m.EnvironmentUID || !now.Spec.LetsCopy(who.User, who.Groups) {
		return "", fmt.Errorf("%w: %s belongs to %s, and its environment is no longer shared with you to work in or to copy; ask that user for a copy",
			ErrAnotherPerson, m.Export, then.Whose())
	}
	if then.LetsWork(who.User, who.Groups) && now.Spec.LetsWork(who.User, who.Groups) {
		return steading.MayWork, nil
	}
	return steading.MayCopy, nil
}

// checkNamesake prevents an owner from giving a member the data of an earlier environment whose name that member has reused.
func checkNamesake(m bundle.Manifest, target *steading.Environment) error {
	if target == nil {
		return nil
	}
	then, person := PeopleOf(m), target.Spec.Person
	if person == "" || person == then.Person || m.EnvironmentUID == string(target.UID) {
		return nil
	}
	return fmt.Errorf("%w: %s is a backup of an earlier environment %s, which belonged to %s, but the current environment belongs to %s; to get the backup's data: kubectl steading clone %[3]s NEW --from %[2]s",
		ErrAnotherPerson, m.Export, m.Environment, then.Whose(), person)
}
