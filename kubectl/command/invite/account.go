package invite

import (
	"context"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/kubectl/command/login"
)

// accountOf returns a user's Account, or nil.
func accountOf(all []v1alpha1.Account, user string) *v1alpha1.Account {
	if i := slices.IndexFunc(all, func(a v1alpha1.Account) bool { return a.Name == names.Account(user) }); i >= 0 {
		return &all[i]
	}
	return nil
}

func create(ctx context.Context, c *client.Client, spec v1alpha1.AccountSpec) error {
	return c.Create(ctx, client.Ref{Resource: accounts}, &v1alpha1.Account{
		TypeMeta:   metav1.TypeMeta{APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.AccountKind},
		ObjectMeta: metav1.ObjectMeta{Name: names.Account(spec.User)}, Spec: spec,
	})
}

// ExpiryWarnings returns a warning with the remedy for each CI invitation that expires soon or has expired. It ignores a user
// without a role, whose invitation gives no access.
func ExpiryWarnings(all []v1alpha1.Account, tenants []steading.Tenant, now time.Time) (warnings []string) {
	for _, account := range all {
		var joined []string
		for _, tenant := range tenants {
			if login.RoleIn(&tenant.Spec, account.Spec.User, nil) != "" {
				joined = append(joined, tenant.Name)
			}
		}
		if warning := credentialcheck.ExpiryWarning(&account, joined, now); warning != "" && len(joined) > 0 {
			warnings = append(warnings, warning)
		}
	}
	return warnings
}
