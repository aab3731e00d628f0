package doctor

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
)

// checkContexts checks for credentials of the platform's own cluster that a tenant's owners can read. The binding of context add outlives
// its Context, and a Context that was applied as a manifest has no such binding, so the check looks for both.
func (c cluster) checkContexts(ctx context.Context) finding {
	contexts, err := c.contextsOfThePlatform(ctx)
	if err != nil {
		return readFailed("Contexts and their Secrets", err)
	}
	bindings, err := client.List[rbacv1.ClusterRoleBinding](ctx, c.Caller, client.NewRef(rbacv1.GroupName, "v1", "clusterrolebindings"))
	if err != nil && !kerrors.IsNotFound(err) {
		return readFailed("ClusterRoleBindings", err)
	}
	var problems []string
	if len(contexts) > 0 {
		problems = append(problems, fmt.Sprintf("these Contexts register the platform's own cluster, so their tenants' owners can administer the platform: %s. "+
			"Move their environments, delete the Contexts, and revoke their credentials", strings.Join(contexts, ", ")))
	}
	var bound []string
	for _, b := range bindings {
		if strings.HasPrefix(b.Name, names.ContextAccountPrefix) && b.RoleRef.Name == "cluster-admin" {
			bound = append(bound, b.Name)
		}
	}
	if len(bound) > 0 {
		problems = append(problems, "context add has given a tenant's owners a token that administers the platform. "+
			"To revoke it once no environment uses its Context, run: kubectl delete clusterrolebinding "+strings.Join(bound, " "))
	}
	return warningOr(problems, good("no Context gives a tenant's owners a credential of the platform's own cluster"))
}

// contextsOfThePlatform returns the names of the Contexts whose credential is readable, and works on the platform's own cluster.
// provider-runtime stores each working credential with the UID of its cluster's namespace kube-system.
func (c cluster) contextsOfThePlatform(ctx context.Context) (found []string, _ error) {
	contexts, err := client.List[steading.Context](ctx, c.Caller, client.Ref{Resource: client.Contexts})
	if err != nil && !kerrors.IsNotFound(err) {
		return nil, err
	}
	if len(contexts) == 0 {
		return nil, nil
	}
	system, err := client.Get[corev1.Namespace](ctx, c.Caller, client.NewRef("", "v1", "namespaces").Named("", metav1.NamespaceSystem))
	if err != nil {
		return nil, err
	}
	ref := client.NewRef("", "v1", "secrets").Named(names.SystemNamespace, "")
	ref.Labels = names.LabelContext
	stored, err := client.List[corev1.Secret](ctx, c.Caller, ref)
	for _, claim := range contexts {
		own := slices.ContainsFunc(stored, func(s corev1.Secret) bool {
			return s.Labels[names.LabelTenant] == client.TenantOf(&claim) && s.Labels[names.LabelContext] == claim.Name && string(s.Data["cluster"]) == string(system.UID)
		})
		if own && claim.Spec.Credentials.Age == "" { // Only the platform can decrypt an encrypted credential.
			found = append(found, client.TenantOf(&claim)+"/"+claim.Name)
		}
	}
	return found, err
}
