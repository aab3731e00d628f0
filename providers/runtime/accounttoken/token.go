package accounttoken

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/gate/credentialcheck"
)

// tokenSeconds is the shortest token lifetime that Kubernetes allows.
const tokenSeconds int64 = 600

// groupAuthenticated is the group that the API server adds to every impersonated user.
const groupAuthenticated = "system:authenticated"

// issue returns a token that may impersonate the user and the given groups.
func (r *registry) issue(ctx context.Context, who v1alpha1.SignInSpec, groups []string) (*authenticationv1.TokenRequestStatus, error) {
	r.deleting.RLock()
	defer r.deleting.RUnlock()
	o, err := r.register(ctx, who, groups)
	if err != nil {
		return nil, err
	}
	request := &authenticationv1.TokenRequest{Spec: authenticationv1.TokenRequestSpec{ExpirationSeconds: new(tokenSeconds)}}
	err = r.registrar.SubResource("token").Create(ctx, o.account, request)
	if kerrors.IsNotFound(err) {
		if err := r.create(ctx, o, who.User); err != nil {
			return nil, err
		}
		err = r.registrar.SubResource("token").Create(ctx, o.account, request)
	}
	if err != nil {
		return nil, fmt.Errorf("cannot get a token of the ServiceAccount %s: %w", o.account.Name, err)
	}
	return &request.Status, nil
}

// register records a session's ServiceAccount in the Account's status. It runs before the objects are created, so that sweep finds any that
// a crash leaves behind.
func (r *registry) register(ctx context.Context, who v1alpha1.SignInSpec, groups []string) (objects, error) {
	var o objects
	if err := r.ensureAccount(ctx, who); err != nil {
		return o, fmt.Errorf("cannot get the Account of %s: %w", who.User, err)
	}
	err := r.accounts.Update(ctx, r.uncached, r.client, who.User, func(a *v1alpha1.Account) error {
		if err := r.checkAccount(a, who); err != nil {
			return err
		}
		origin := cmp.Or(who.Session, credentialcheck.AccountID(a))
		o = objectsOf(a, names.AccountServiceAccount(who.User, string(a.UID)+" "+origin, groups), groups)
		r.recordUse(a, v1alpha1.AccountUse{Name: o.account.Name, Origin: origin, UsedAt: metav1.NewTime(r.clock.Now())}, groups)
		return nil
	})
	return o, err
}

// recordUse records the use of a ServiceAccount in the Account's status. It updates an existing entry at most once an hour.
func (r *registry) recordUse(a *v1alpha1.Account, now v1alpha1.AccountUse, groups []string) {
	uses := a.Status.ServiceAccounts
	i := slices.IndexFunc(uses, func(u v1alpha1.AccountUse) bool { return u.Name == now.Name })
	switch {
	case i < 0:
		a.Status.ServiceAccounts = append(a.Status.ServiceAccounts, now)
		all := slices.Concat(a.Status.Groups, groups, []string{groupAuthenticated})
		a.Status.Groups = slices.Compact(slices.Sorted(slices.Values(all)))
	case r.clock.Since(uses[i].UsedAt.Time) >= time.Hour:
		uses[i] = now
	}
}

// create creates the role and its binding, waits until the API server applies them, and only then creates the ServiceAccount. An existing
// ServiceAccount is therefore always usable.
func (r *registry) create(ctx context.Context, o objects, user string) error {
	for _, obj := range []client.Object{o.role, o.binding} {
		if err := r.registrar.Create(ctx, obj); client.IgnoreAlreadyExists(err) != nil {
			return fmt.Errorf("cannot create the role %s: %w", obj.GetName(), err)
		}
	}
	err := wait.PollUntilContextTimeout(ctx, 20*time.Millisecond, 20*time.Second, true, func(ctx context.Context) (bool, error) {
		review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{
			User:               "system:serviceaccount:" + o.account.Namespace + ":" + o.account.Name,
			ResourceAttributes: &authorizationv1.ResourceAttributes{Verb: "impersonate", Resource: "users", Name: user},
		}}
		err := r.client.Create(ctx, review)
		return review.Status.Allowed, err
	})
	if err != nil {
		return fmt.Errorf("the role %s has not taken effect in the API server: %w", o.role.Name, err)
	}
	if err := r.registrar.Create(ctx, o.account); client.IgnoreAlreadyExists(err) != nil {
		return fmt.Errorf("cannot create the ServiceAccount %s: %w", o.account.Name, err)
	}
	return nil
}

// objects holds a ServiceAccount and the RBAC objects that let it impersonate a user.
type objects struct {
	account *corev1.ServiceAccount
	role    *rbacv1.ClusterRole
	binding *rbacv1.ClusterRoleBinding
}

func objectsOf(a *v1alpha1.Account, name string, groups []string) objects {
	owned := func(namespace, name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: namespace, Name: name, OwnerReferences: []metav1.OwnerReference{{
			APIVersion: v1alpha1.GroupVersion.String(), Kind: v1alpha1.AccountKind, Name: a.Name, UID: a.UID,
		}}}
	}
	impersonate := func(resource string, names ...string) rbacv1.PolicyRule {
		return rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{resource}, Verbs: []string{"impersonate"}, ResourceNames: names}
	}
	rules := []rbacv1.PolicyRule{impersonate("users", a.Spec.User)}
	if len(groups) > 0 { // A rule without names would allow every group.
		rules = append(rules, impersonate("groups", groups...))
	}
	role := names.AccountRolePrefix + name
	return objects{
		account: &corev1.ServiceAccount{ObjectMeta: owned(names.AccountsNamespace, name), AutomountServiceAccountToken: new(false)},
		role:    &rbacv1.ClusterRole{ObjectMeta: owned("", role), Rules: rules},
		binding: &rbacv1.ClusterRoleBinding{
			ObjectMeta: owned("", role),
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: names.AccountsNamespace, Name: name}},
		},
	}
}
