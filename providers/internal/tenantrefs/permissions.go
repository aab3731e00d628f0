package tenantrefs

import (
	"context"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/ensure"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// tries is the number of attempts that AwaitPermission makes, and "between" is the delay between two attempts. The API server's authorizer
// takes a moment to see a new RoleBinding.
const tries, between = 20, 50 * time.Millisecond

// Binding returns a RoleBinding of a provider to a ClusterRole in a claim's namespace. The provider's ServiceAccount is in
// steading-system, or in Crossplane's namespace when it runs as a package, so both are bound.
func Binding(provider, namespace, name, role string, id v1alpha1.Identity) *rbacv1.RoleBinding {
	b := &rbacv1.RoleBinding{
		TypeMeta:   metav1.TypeMeta{APIVersion: rbacv1.SchemeGroupVersion.String(), Kind: "RoleBinding"},
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: role},
		Subjects: []rbacv1.Subject{
			{Kind: rbacv1.ServiceAccountKind, Name: provider, Namespace: names.SystemNamespace},
			{Kind: rbacv1.ServiceAccountKind, Name: provider, Namespace: names.CrossplaneNamespace},
		},
	}
	framework.Stamp(b, id)
	return b
}

// Permissions creates and deletes a provider's own RoleBindings.
type Permissions struct {
	// Provider is the provider's name.
	Provider string
	Client   client.Client
	// Reader reads RoleBindings. It may be a cache.
	Reader client.Reader
	// Uncached probes whether a new binding has taken effect.
	Uncached client.Reader
	Claims   *framework.ClaimReporter
}

// Grant creates or repairs the binding, and waits until it takes effect.
func (r Permissions) Grant(ctx context.Context, want *rbacv1.RoleBinding, id v1alpha1.Identity, claim framework.Claim) error {
	changes, err := ensure.Diff(ctx, r.Reader, want)
	if err != nil || len(changes) == 0 {
		return err
	}
	if have := changes[0].Have; have != nil {
		if err := r.Claims.Ours(ctx, have, id, claim); err != nil {
			return err
		}
	}
	if err := ensure.Force(ctx, r.Client, r.Provider, changes...); err != nil {
		return err
	}
	if !AwaitPermission(ctx, r.Uncached, client.ObjectKeyFromObject(want), &corev1.Secret{}) {
		return errors.Errorf("the provider may not read Secrets of namespace %s yet", want.Namespace)
	}
	return nil
}

// AwaitPermission waits briefly for a new permission to read an object, which need not exist. It reports whether the permission works.
func AwaitPermission(ctx context.Context, r client.Reader, key client.ObjectKey, obj client.Object) bool {
	return wait.ExponentialBackoffWithContext(ctx, wait.Backoff{Steps: tries, Duration: between}, func(ctx context.Context) (bool, error) {
		return !kerrors.IsForbidden(r.Get(ctx, key, obj)), nil
	}) == nil
}

// Revoke deletes the binding. It ignores NotFound, and Forbidden from a namespace where the provider has already lost its permissions.
func (r Permissions) Revoke(ctx context.Context, right *rbacv1.RoleBinding) error {
	err := r.Client.Delete(ctx, right)
	if client.IgnoreNotFound(err) != nil && !kerrors.IsForbidden(err) {
		return errors.Wrapf(err, "cannot revoke the permission %s", right.Name)
	}
	return nil
}
