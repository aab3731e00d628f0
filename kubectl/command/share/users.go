package share

import (
	"context"
	"slices"
	"strings"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
)

// identify resolves the names on the command line to the user names to store. It warns about a user whose role in the tenant does not allow
// the permission, for example because of a typo. That is not an error, because the user may join the tenant later.
func identify(ctx context.Context, w *applyenv.Writer, e *steading.Environment, may steading.Permission, typed ...string) []string {
	tenant, err := client.Get[steading.Tenant](ctx, w.Caller, client.Ref{Resource: client.Tenants, Namespace: names.SystemNamespace, Name: client.TenantOf(e)})
	if err != nil {
		return typed
	}
	var users []string
	for _, name := range typed {
		user, doubt := resolveUser(&tenant.Spec, e.Spec.People, name)
		switch {
		case doubt:
			terminal.Sayf(w.Err, "Warning: %s is not the same user as %s, who is listed in the Tenant %s. If you mean the listed user, write %[2]s.", user, names.AccountUser(user), tenant.Name)
		case client.HasNoRole(&tenant.Spec, may, user):
			terminal.Sayf(w.Err, "Warning: %s is not a member of %s: check the spelling, or ask an operator to add them.", user, tenant.Name)
		case user != name:
			terminal.Sayf(w.Err, "Resolved %s to the user %s in tenant %s.", name, user, tenant.Name)
		}
		users = append(users, user)
	}
	return users
}

// resolveUser adds the login service's prefix to a name if the Tenant lists the name only with that prefix.
//
// If the unprefixed name could be a different user, it returns the name unchanged, and true as its second result. That is the case if the
// environment already lists the unprefixed name, or if the Tenant has a group that does not come from the login service.
func resolveUser(tenant *steading.TenantSpec, people steading.People, name string) (user string, doubt bool) {
	all := slices.Concat(tenant.Owners, tenant.Members, tenant.Viewers)
	has := func(user string) bool {
		return slices.ContainsFunc(all, func(s steading.Subject) bool { return s.Kind == rbacv1.UserKind && s.Name == user })
	}
	foreignGroup := func(s steading.Subject) bool {
		return s.Kind == rbacv1.GroupKind && !strings.HasPrefix(s.Name, names.AccountPrefix)
	}
	switch {
	case has(name), !has(names.AccountUser(name)):
		return name, false
	case people.Person == name, indexOf(people.SharedWith, rbacv1.UserKind, name) >= 0, slices.ContainsFunc(all, foreignGroup):
		return name, true
	}
	return names.AccountUser(name), false
}
