package recovery

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
)

var accountKind = kindOf("runtime", v1alpha1.AccountKind)

// collectAccounts adds the Accounts to the kit, without their sessions and invitations. After a recovery, the Accounts reserve their user
// names. No old credential works with them, because the credential may have been revoked since the kit was written.
func (k *Kit) collectAccounts(ctx context.Context, c Cluster) error {
	list, err := c.in(accountKind, "").List(ctx, metav1.ListOptions{})
	if err != nil {
		return fmt.Errorf("cannot list Accounts for the kit: %w", err)
	}
	for _, o := range list.Items {
		a := &v1alpha1.Account{}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(o.Object, a); err != nil {
			return fmt.Errorf("cannot read %s: %w", describe(&o), err)
		}
		if a.DeletionTimestamp == nil {
			k.Accounts = append(k.Accounts, withoutInvitation(a.Spec))
		}
	}
	return nil
}

func withoutInvitation(spec v1alpha1.AccountSpec) v1alpha1.AccountSpec {
	if spec.Invitation != nil {
		spec.Invitation = credentialcheck.Void(spec.Invitation)
	}
	return spec
}

// createAccounts creates the kit's Accounts. It runs before the Tenants are created, so that no user name has roles before it is reserved.
func (r Recovery) createAccounts(ctx context.Context, k *Kit) (failures []error) {
	for _, spec := range k.Accounts {
		fields, err := runtime.DefaultUnstructuredConverter.ToUnstructured(new(withoutInvitation(spec)))
		if err != nil {
			return append(failures, err)
		}
		o := &unstructured.Unstructured{Object: map[string]any{"spec": fields}}
		o.SetGroupVersionKind(accountKind)
		o.SetName(names.Account(spec.User))
		outcome, err := r.create(ctx, o)
		switch {
		case err != nil:
			failures = append(failures, fmt.Errorf("the Account of %s: %w", spec.User, err))
			continue
		case outcome == "created" && spec.Invitation != nil:
			outcome = "created; needs a new invitation"
		}
		r.Say("Account of " + spec.User + ": " + outcome)
	}
	return failures
}

// isLoginKey reports whether an object is a Secret with a key of the login service. Such keys are not recovered: provider-runtime creates
// new ones, and an old key may have been replaced because it was stolen.
func isLoginKey(o *unstructured.Unstructured) bool {
	return o.GroupVersionKind() == secretKind && o.GetNamespace() == names.SystemNamespace &&
		(o.GetName() == names.TicketKey || o.GetName() == names.SessionKey)
}
