package invite

import (
	"context"
	"errors"
	"fmt"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/login"
)

// Revoke holds the options of invite --revoke.
type Revoke struct {
	terminal.Streams
	Caller *client.Client
	Name   string
}

// Run removes the name from every Tenant, and revokes its invitation with all derived credentials. It can be repeated, and also works
// for a name that has no Account.
func (o *Revoke) Run(ctx context.Context) error {
	tenants, err := listTenants(ctx, o.Caller)
	if err != nil {
		return err
	}
	all, err := client.List[v1alpha1.Account](ctx, o.Caller, client.Ref{Resource: accounts})
	if err != nil {
		return err
	}
	user := names.AccountUser(o.Name)
	a := accountOf(all, user)
	switch other := otherSpelling(user, all, tenants); {
	case a != nil && a.Spec.Invitation == nil:
		return fmt.Errorf("%s signs in at the identity provider: disable them there, or remove them from the Tenant. --sign-out revokes their sessions", user)
	case a != nil, rolesOf(tenants, user) != "":
	case other != "":
		return fmt.Errorf("%s has no invitation and no role, but %s exists: use that spelling", user, other)
	default:
		terminal.Sayf(o.Out, "%s has no invitation and no role, so there is nothing to revoke. Check the name with kubectl steading invite --list.", user)
		return nil
	}
	final, failed := o.removeRoles(ctx, tenants, user)
	if a != nil {
		if err := o.Caller.Delete(ctx, client.Ref{Resource: accounts, Name: a.Name, UID: a.UID}); err != nil {
			return errors.Join(failed, err)
		}
		terminal.Sayf(o.Out, "Revoked the invitation of %s. Their environments are kept.", user)
	}
	if final || a == nil {
		return failed
	}
	// A Tenant may still list the name, so reserve it with a void Account. Otherwise the first user who signs in with this name at the
	// identity provider would get the remaining roles.
	if err := create(ctx, o.Caller, v1alpha1.AccountSpec{User: user, Invitation: credentialcheck.Void(a.Spec.Invitation)}); err != nil {
		return errors.Join(failed, fmt.Errorf("cannot reserve the name %s: %w", user, err))
	}
	terminal.Sayf(o.Err, "The name %s stays reserved, because a Tenant may still list it. When no Tenant lists the name, run this command again.", user)
	return failed
}

// removeRoles removes a user from every Tenant. final is false if a removal failed or git may undo it.
func (o *Revoke) removeRoles(ctx context.Context, tenants []steading.Tenant, user string) (final bool, failed error) {
	final = true
	for i := range tenants {
		if login.RoleIn(&tenants[i].Spec, user, nil) == "" {
			continue
		}
		err := updateSubjects(ctx, o.Caller, &tenants[i], func(spec *steading.TenantSpec) { remove(spec, user) })
		if err == nil {
			terminal.Sayf(o.Out, "Removed %s from the Tenant %s.", user, tenants[i].Name)
		}
		final = final && err == nil && gitops.ToolOf(&tenants[i]) == gitops.None
		failed = errors.Join(failed, err)
	}
	return final, failed
}
