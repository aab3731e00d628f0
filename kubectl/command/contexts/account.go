package contexts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// ownNamespace holds the ServiceAccounts on a cluster that forbids writes to kube-system, as GKE Autopilot does (argoproj/argo-cd#13054).
const ownNamespace = "steading-contexts"

var (
	namespaces      = client.NewRef("", "v1", "namespaces")
	secrets         = client.NewRef("", "v1", "secrets")
	serviceAccounts = client.NewRef("", "v1", "serviceaccounts")
	bindings        = client.NewRef(rbacv1.GroupName, "v1", "clusterrolebindings")
)

// An account is the ServiceAccount of a Context. Each Context has its own, so that revoking one token does not affect another tenant.
type account struct {
	metav1.ObjectMeta
	// bound is true if an earlier run has created the account's ClusterRoleBinding on this cluster.
	bound bool
}

// findAccount returns the account that an earlier run has bound, or else a new account. A new account is in kube-system if the cluster
// allows it, because usually only administrators can read that namespace's Secrets.
func findAccount(ctx context.Context, cluster *client.Client, claim *steading.Context) (account, error) {
	a := account{ObjectMeta: metav1.ObjectMeta{Namespace: metav1.NamespaceSystem, Name: names.ContextAccount(client.TenantOf(claim), claim.Name)}}
	binding, err := client.Get[rbacv1.ClusterRoleBinding](ctx, cluster, bindings.Named("", a.Name))
	switch {
	case err == nil:
		a.bound = true
		if slices.ContainsFunc(binding.Subjects, func(s rbacv1.Subject) bool { return s.Namespace == ownNamespace }) {
			a.Namespace = ownNamespace
		}
		return a, nil
	case !kerrors.IsNotFound(err):
		return a, fmt.Errorf("cannot read clusterrolebindings/%s on the cluster: %w", a.Name, err)
	}
	trial := serviceAccounts.Named(a.Namespace, "")
	trial.DryRun = true
	// Any other error recurs when the account is created.
	if err := cluster.Create(ctx, trial, &corev1.ServiceAccount{ObjectMeta: a.ObjectMeta}); kerrors.IsForbidden(err) || kerrors.IsInvalid(err) {
		a.Namespace = ownNamespace
	}
	return a, nil
}

// ensure creates the ServiceAccount and binds it to the role cluster-admin, unless these objects exist.
func (a account) ensure(ctx context.Context, cluster *client.Client) error {
	if a.Namespace == ownNamespace {
		err := cluster.Create(ctx, namespaces, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: ownNamespace}})
		if err != nil && !kerrors.IsAlreadyExists(err) {
			return fmt.Errorf("cannot create the namespace %s on the cluster: %w", ownNamespace, err)
		}
	}
	for _, step := range []struct {
		ref    client.Ref
		object any
	}{
		{serviceAccounts.Named(a.Namespace, ""), &corev1.ServiceAccount{ObjectMeta: a.ObjectMeta}},
		{bindings, &rbacv1.ClusterRoleBinding{
			ObjectMeta: metav1.ObjectMeta{Name: a.Name},
			RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
			Subjects:   []rbacv1.Subject{{Kind: rbacv1.ServiceAccountKind, Namespace: a.Namespace, Name: a.Name}},
		}},
	} {
		if err := cluster.Create(ctx, step.ref, step.object); err != nil && !kerrors.IsAlreadyExists(err) {
			return fmt.Errorf("cannot create %s/%s on the cluster: %w", step.ref.Resource.Resource, a.Name, err)
		}
	}
	return nil
}

// remove deletes the account with its tokens, and [ownNamespace] if no other account is in it. It deletes the binding last, because
// [findAccount] needs the binding after an interruption.
func (a account) remove(ctx context.Context, cluster *client.Client) error {
	tokens, err := a.tokens(ctx, cluster)
	if err != nil {
		return err
	}
	if err := deleteAll(ctx, cluster, append(tokens, serviceAccounts.Named(a.Namespace, a.Name))...); err != nil {
		return err
	}
	if a.Namespace == ownNamespace {
		others, err := client.List[metav1.PartialObjectMetadata](ctx, cluster, serviceAccounts.Named(ownNamespace, ""))
		if err != nil {
			return fmt.Errorf("cannot list the ServiceAccounts in %s: %w", ownNamespace, err)
		}
		if !slices.ContainsFunc(others, func(o metav1.PartialObjectMetadata) bool { return o.Name != "default" }) {
			return deleteAll(ctx, cluster, namespaces.Named("", ownNamespace), bindings.Named("", a.Name))
		}
	}
	return deleteAll(ctx, cluster, bindings.Named("", a.Name))
}

// deleteAll deletes objects of a tenant's cluster. It continues after an error.
func deleteAll(ctx context.Context, cluster *client.Client, refs ...client.Ref) (all error) {
	for _, ref := range refs {
		if err := cluster.Delete(ctx, ref); err != nil {
			all = errors.Join(all, fmt.Errorf("cannot delete %s/%s on the cluster: %w", ref.Resource.Resource, ref.Name, err))
		}
	}
	return all
}
