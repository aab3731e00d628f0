package share

import (
	"context"
	"slices"

	rbacv1 "k8s.io/api/rbac/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/change"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// warnOfStrangers names the users who cannot use what they were given, as after a typo. It is no error, since they may join later.
func warnOfStrangers(ctx context.Context, w *change.Writer, e *steading.Environment, may steading.Permission, users ...string) {
	tenant, err := caller.Get[steading.Tenant](ctx, w.Caller, caller.Ref{Resource: caller.Tenants, Namespace: names.SystemNamespace, Name: caller.TenantOf(e)})
	if err != nil {
		return
	}
	for _, user := range users {
		if isStranger(&tenant.Spec, may, user) {
			terminal.Sayf(w.Err, "Warning: %s is no member of %s: check the spelling, or ask an operator to add them.", user, tenant.Name)
		}
	}
}

// isStranger is false for a tenant with subjects other than users, since only the identity provider knows who is in a group.
func isStranger(tenant *steading.TenantSpec, may steading.Permission, user string) bool {
	able := slices.Concat(tenant.Owners, tenant.Members)
	if may == steading.MayOpen {
		able = append(able, tenant.Viewers...)
	}
	return !slices.ContainsFunc(able, func(s steading.Subject) bool { return s.Kind != rbacv1.UserKind || s.Name == user })
}
