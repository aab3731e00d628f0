package client

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/yaml"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

// HasNoRole reports whether a user has no role in the tenant that allows the permission. It returns false if the tenant has subjects other
// than users, since group membership is known only to the identity provider.
func HasNoRole(tenant *steading.TenantSpec, may steading.Permission, user string) bool {
	able := slices.Concat(tenant.Owners, tenant.Members)
	if may == steading.MayOpen {
		able = append(able, tenant.Viewers...)
	}
	return !slices.ContainsFunc(able, func(s steading.Subject) bool { return s.Kind != rbacv1.UserKind || s.Name == user })
}

// people returns the users in the backup's claim.
func (b Backup) people() steading.People {
	var claim struct {
		Spec steading.People `json:"spec"`
	}
	_ = yaml.Unmarshal([]byte(b.Status.Claim), &claim) // Ignore the error: an unreadable claim gives nobody access.
	return claim.Spec
}

// returningPeople returns the users of a deleted environment that is restored from b under its name, and prints those who lose their
// access. It reads them from the environment's newest backup, so that an older backup does not bring back revoked access.
func (c *Client) returningPeople(ctx context.Context, source *steading.Environment, b Backup, out io.Writer) (kept steading.People, _ error) {
	all, err := c.ListBackups(ctx, Scope{Namespaces: []string{source.Namespace}}, source.Name)
	if err != nil {
		return kept, err
	}
	last := b.people()
	if i := slices.IndexFunc(all, func(other Backup) bool { return other.Status.UID == b.Status.UID && other.Status.Claim != "" }); i >= 0 {
		last = all[i].people()
	}
	if last.Person != b.Person() { // The backup may have data and Secrets that the later user never had.
		display.Sayf(out, "Note: %s belonged to %s at the time of the backup, and later to %s, so the users are not restored. To transfer it: kubectl steading hand-over %[1]s --to USER",
			NameOf(source), b.people().Whose(), last.Whose())
		return kept, nil
	}
	if last.Person == "" && len(last.SharedWith) == 0 {
		return kept, nil
	}
	tenant, err := Get[steading.Tenant](ctx, c, Ref{Resource: Tenants, Namespace: names.SystemNamespace, Name: TenantOf(source)})
	if err != nil {
		return kept, fmt.Errorf("cannot read the roles of the users of %s: %w", NameOf(source), err)
	}
	return withRoles(&tenant.Spec, last, NameOf(source), out), nil
}

// withRoles returns the users who still have a role in the tenant, and prints the others.
func withRoles(tenant *steading.TenantSpec, people steading.People, environment string, out io.Writer) steading.People {
	if people.Person != "" && HasNoRole(tenant, steading.MayWork, people.Person) {
		display.Sayf(out, "Note: %s is no longer a member, so %s belongs to the owners. To transfer it: kubectl steading hand-over %[2]s --to USER", people.Person, environment)
		people.Person = ""
	}
	var gone []string
	people.SharedWith = slices.DeleteFunc(people.SharedWith, func(c steading.Colleague) bool {
		left := c.Kind == rbacv1.UserKind && HasNoRole(tenant, steading.MayOpen, c.Name)
		if left {
			gone = append(gone, c.Name)
		}
		return left
	})
	if len(gone) > 0 {
		display.Sayf(out, "Note: %s is no longer shared with users who have no role in the tenant: %s. To share it: kubectl steading share %[1]s --with USER",
			environment, strings.Join(gone, ", "))
	}
	return people
}
