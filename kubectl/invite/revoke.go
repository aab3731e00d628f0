package invite

import (
	"context"
	"errors"
	"fmt"

	kerrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/login"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// Revoke has the options of invite --revoke.
type Revoke struct {
	terminal.Streams
	Caller *caller.Caller
	Name   string
}

// Run ends an invitation with its sessions and tokens. It also takes the name out of every Tenant, which ends its open connections.
func (o *Revoke) Run(ctx context.Context) error {
	tenants, err := listTenants(ctx, o.Caller)
	if err != nil {
		return err
	}
	user := names.AccountUser(o.Name)
	ref := caller.Ref{Resource: accounts, Name: names.Account(user)}
	a, err := caller.Get[v1alpha1.Account](ctx, o.Caller, ref)
	switch {
	case kerrors.IsNotFound(err):
		return fmt.Errorf("%s has no invitation: kubectl steading invite --list shows who has", user)
	case err != nil:
		return err
	case a.Spec.Invitation == nil:
		return fmt.Errorf("%s signs in at the identity provider: disable them there, or take them out of the Tenant", user)
	}
	ref.UID = a.UID
	if err := o.Caller.Delete(ctx, ref); err != nil {
		return err
	}
	terminal.Sayf(o.Out, "Revoked the invitation of %s. Their environments stay.", user)
	var failures []error
	for i := range tenants {
		if login.RoleIn(&tenants[i].Spec, user, nil) == "" {
			continue
		}
		err := changePeople(ctx, o.Caller, o.Err, &tenants[i], func(spec *steading.TenantSpec) { remove(spec, user) })
		if err == nil {
			terminal.Sayf(o.Out, "Removed %s from the Tenant %s.", user, tenants[i].Name)
		}
		failures = append(failures, err)
	}
	return errors.Join(failures...)
}
