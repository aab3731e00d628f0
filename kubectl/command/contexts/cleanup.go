package contexts

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/internal/client"
)

// guardKinds are the kinds of the objects that all Contexts of a cluster share. The policies come first, so that they cannot block the
// removal of the roles.
var guardKinds = []client.Ref{
	client.NewRef("admissionregistration.k8s.io", "v1", "validatingadmissionpolicybindings"),
	client.NewRef("admissionregistration.k8s.io", "v1", "validatingadmissionpolicies"),
	client.NewRef(rbacv1.GroupName, "v1", "clusterroles"),
}

// proxyNamespaces hold the auth proxy and the egress proxies. If the platform has created such a namespace on a tenant's cluster, its label
// managed-by equals its name.
var proxyNamespaces = []string{names.GateNamespace, names.EgressNamespace}

// A cleanup removes the objects of a deleted Context from its cluster, as an administrator. The platform has usually removed all of them but
// the account, unless it could not reach the cluster.
type cleanup struct {
	cluster         *client.Client
	account         account
	tenant, context string
}

// run removes the objects that no other Context uses, and describes the objects that it leaves. A failed step does not skip the other
// steps. It never deletes an environment's namespace or volume.
func (c *cleanup) run(ctx context.Context) (left []string, _ error) {
	errAccount := c.account.remove(ctx, c.cluster)
	others, errGuard := c.removeGuard(ctx)
	if len(others) > 0 {
		left = append(left, "the roles, admission policies and proxies that these Contexts use: "+strings.Join(others, ", "))
	}
	inNamespaces, errNamespaces := c.removeProxies(ctx, len(others) > 0 || errGuard != nil)
	volumes, errVolumes := c.releasedVolumes(ctx)
	return slices.Concat(left, inNamespaces, volumes), errors.Join(errAccount, errGuard, errNamespaces, errVolumes)
}

// removeGuard removes the Context from the roles and admission policies, and deletes those that no other Context uses. It returns the names
// of the other Contexts. The platform of another Context updates a policy's rules when the policy's annotations change.
func (c *cleanup) removeGuard(ctx context.Context) (others []string, failures error) {
	own := names.AnnotationGuards + names.Context(c.tenant, c.context)
	for _, kind := range guardKinds {
		selected := kind
		selected.Labels = names.LabelManagedBy + "=" + names.ManagedBy
		all, err := client.List[metav1.PartialObjectMetadata](ctx, c.cluster, selected)
		if err != nil && !kerrors.IsNotFound(err) {
			failures = errors.Join(failures, fmt.Errorf("cannot list the cluster's %s: %w", kind.Resource.Resource, err))
		}
		for _, o := range all {
			ref, users := kind.Named("", o.Name), contextsIn(o.Annotations, own)
			others = append(others, users...)
			switch _, used := o.Annotations[own]; {
			case !used:
			case len(users) == 0:
				failures = errors.Join(failures, deleteAll(ctx, c.cluster, ref))
			default:
				failures = errors.Join(failures, c.cluster.Patch(ctx, ref, map[string]any{"metadata": map[string]any{"annotations": map[string]any{own: nil}}}))
			}
		}
	}
	slices.Sort(others)
	return slices.Compact(others), failures
}

// contextsIn returns the Contexts that the annotations of a role or policy name, except for the one with the given key.
func contextsIn(annotations map[string]string, except string) (all []string) {
	for key := range annotations {
		if name, ok := strings.CutPrefix(key, names.AnnotationGuards); ok && key != except {
			all = append(all, name)
		}
	}
	return all
}

// removeProxies deletes the namespaces of the proxies and waits until they are gone, unless the cluster is shared or an environment remains.
// It describes the tenant's namespaces that remain.
func (c *cleanup) removeProxies(ctx context.Context, shared bool) (left []string, _ error) {
	all, err := client.List[metav1.PartialObjectMetadata](ctx, c.cluster, namespaces)
	if err != nil {
		return nil, fmt.Errorf("cannot list the cluster's namespaces: %w", err)
	}
	var proxies []string
	var inUse bool
	for _, ns := range all {
		switch {
		case slices.Contains(proxyNamespaces, ns.Name) && ns.Labels[names.LabelManagedBy] == ns.Name:
			proxies = append(proxies, ns.Name)
		case ns.Labels[names.LabelEnvironment] == "" || ns.DeletionTimestamp != nil:
		case ns.Labels[names.LabelTenant] == c.tenant:
			left = append(left, fmt.Sprintf("the namespace %s, with the volumes of environment %s", ns.Name, ns.Labels[names.LabelEnvironment]))
			inUse = true
		default:
			inUse = true
		}
	}
	switch {
	case shared || len(proxies) == 0:
		return left, nil
	case inUse:
		return append(left, "the proxies of the remaining environments, in "+strings.Join(proxies, " and ")), nil
	}
	return left, c.deleteNamespaces(ctx, proxies)
}

func (c *cleanup) deleteNamespaces(ctx context.Context, all []string) (failures error) {
	for _, name := range all {
		ref := namespaces.Named("", name)
		err := client.Poll(ctx, 0, func() (bool, error) {
			ns, err := client.Get[metav1.PartialObjectMetadata](ctx, c.cluster, ref)
			if err == nil && ns.DeletionTimestamp == nil {
				err = c.cluster.Delete(ctx, ref)
			}
			return false, err
		})
		if !kerrors.IsNotFound(err) {
			failures = errors.Join(failures, fmt.Errorf("the namespace %s is still on the cluster: %w", name, err))
		}
	}
	return failures
}

// releasedVolumes describes the PersistentVolumes of deleted environments that their StorageClass retains.
func (c *cleanup) releasedVolumes(ctx context.Context) (left []string, _ error) {
	all, err := client.List[corev1.PersistentVolume](ctx, c.cluster, client.NewRef("", "v1", "persistentvolumes"))
	if err != nil {
		return nil, fmt.Errorf("cannot list the cluster's PersistentVolumes: %w", err)
	}
	for _, v := range all {
		retained := v.Status.Phase == corev1.VolumeReleased && v.Spec.PersistentVolumeReclaimPolicy == corev1.PersistentVolumeReclaimRetain
		if claim := v.Spec.ClaimRef; retained && claim != nil && strings.HasPrefix(claim.Namespace, names.EnvironmentNamespace(c.tenant, "")) {
			left = append(left, fmt.Sprintf("the retained PersistentVolume %s of %s/%s", v.Name, claim.Namespace, claim.Name))
		}
	}
	return left, nil
}
