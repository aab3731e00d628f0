// Package retainedvolumes manages the volumes that are retained after a component is removed. It labels them before the component is
// uninstalled, lists them, and deletes them on request.
package retainedvolumes

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// A Component describes a component that is about to be uninstalled.
type Component struct {
	// Deployer is a client with the deployer's permissions in the environment's namespace.
	Deployer        kubernetes.Interface
	Identity        v1alpha1.Identity
	Namespace, Name string
	// Keep is true if the component is configured to retain its volumes.
	Keep bool
}

// Mark labels the component's PersistentVolumeClaims, so that those which outlive the component can be found. If c.Keep is true, it also
// detaches them from their StatefulSets, so that deleting a StatefulSet does not delete them.
func (c Component) Mark(ctx context.Context) error {
	sets, err := c.Deployer.AppsV1().StatefulSets(c.Namespace).List(ctx, selecting(c.Name))
	if err != nil {
		return errors.Wrapf(err, "cannot list the StatefulSets of component %s", c.Name)
	}
	for _, set := range sets.Items {
		if err := c.retain(ctx, &set); err != nil {
			return errors.Wrapf(err, "cannot configure StatefulSet %s to retain its volumes", set.Name)
		}
	}
	api := c.Deployer.CoreV1().PersistentVolumeClaims(c.Namespace)
	claims, err := api.List(ctx, metav1.ListOptions{})
	if err != nil {
		return errors.Wrapf(err, "cannot list the volumes of component %s", c.Name)
	}
	for _, claim := range claims.Items {
		ofSet := volumetracking.ClaimedBy(sets.Items, claim.Name)
		if !ofSet && claim.Labels[names.LabelComponent] != c.Name {
			continue
		}
		patch, err := c.marks(ofSet)
		if err == nil {
			_, err = api.Patch(ctx, claim.Name, types.MergePatchType, patch, metav1.PatchOptions{})
		}
		if client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot mark volume %s as retained", claim.Name)
		}
	}
	return nil
}

func selecting(component string) metav1.ListOptions {
	return metav1.ListOptions{LabelSelector: labels.Set{names.LabelComponent: component}.String()}
}

// retain sets a StatefulSet's retention policy to Retain if needed. It waits until the StatefulSet controller has observed the new policy,
// because the controller could otherwise restore the volumes' owner references.
func (c Component) retain(ctx context.Context, set *appsv1.StatefulSet) error {
	policy := set.Spec.PersistentVolumeClaimRetentionPolicy
	if !c.Keep || policy == nil || policy.WhenDeleted != appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
		return nil
	}
	api := c.Deployer.AppsV1().StatefulSets(c.Namespace)
	const patch = `{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain"}}}`
	if _, err := api.Patch(ctx, set.Name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		now, err := api.Get(ctx, set.Name, metav1.GetOptions{})
		return err == nil && now.Status.ObservedGeneration >= now.Generation, err
	})
}

// marks returns the patch that labels a PersistentVolumeClaim as retained. The labels include the environment's identity, which a
// StatefulSet does not propagate to its PersistentVolumeClaims.
func (c Component) marks(ofSet bool) ([]byte, error) {
	metadata := map[string]any{"labels": map[string]string{
		names.LabelKept: "true", names.LabelComponent: c.Name,
		names.LabelTenant: c.Identity.Tenant, names.LabelEnvironment: c.Identity.Environment, names.LabelComposite: string(c.Identity.UID),
	}}
	if c.Keep && ofSet {
		metadata["ownerReferences"] = nil
	}
	return json.Marshal(map[string]any{"metadata": metadata})
}

// List returns an environment's volumes that are labeled as retained and whose component is not installed, sorted by name. The result also
// includes every volume that was created for spec.volumes, because only the Environment shows which of them were removed. List reads
// Releases only if there are labeled volumes.
func List(ctx context.Context, cluster, system client.Reader, id v1alpha1.Identity, namespace string) (all []steading.KeptVolume, _ error) {
	claims, releases := &corev1.PersistentVolumeClaimList{}, &v1alpha1.ReleaseList{}
	ours := client.MatchingLabels{names.LabelComposite: string(id.UID)}
	err := cluster.List(ctx, claims, client.InNamespace(namespace), client.MatchingLabels{names.LabelComposite: string(id.UID), names.LabelKept: "true"})
	if err == nil && len(claims.Items) > 0 {
		err = system.List(ctx, releases, client.InNamespace(names.SystemNamespace), ours)
	}
	if err != nil {
		return nil, errors.Wrap(err, "cannot list the retained volumes")
	}
	for _, claim := range claims.Items {
		component := claim.Labels[names.LabelComponent]
		installed := slices.ContainsFunc(releases.Items, func(r v1alpha1.Release) bool {
			return r.Spec.ForProvider.Component != nil && r.Spec.ForProvider.Component.Name == component
		})
		if !installed && (component != "" || claim.Labels[names.LabelVolume] != "") && claim.DeletionTimestamp == nil {
			all = append(all, steading.KeptVolume{Name: claim.Name, Component: component, Size: *claim.Spec.Resources.Requests.Storage(), UID: claim.UID})
		}
	}
	slices.SortFunc(all, func(a, b steading.KeptVolume) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// Purge deletes the retained volumes that have one of the UIDs. A component's Secrets are deleted just before its last volume, so that
// after a failure the volume still exists and the purge can be retried.
func Purge(ctx context.Context, deployer kubernetes.Interface, namespace string, all []steading.KeptVolume, uids []string) error {
	stays := func(v steading.KeptVolume) bool { return !slices.Contains(uids, string(v.UID)) }
	for _, v := range slices.DeleteFunc(slices.Clone(all), stays) {
		if v.Component != "" && !slices.ContainsFunc(all, func(other steading.KeptVolume) bool { return other.Component == v.Component && stays(other) }) {
			if err := deployer.CoreV1().Secrets(namespace).DeleteCollection(ctx, metav1.DeleteOptions{}, selecting(v.Component)); err != nil {
				return errors.Wrapf(err, "cannot delete the Secrets of component %s", v.Component)
			}
		}
		err := deployer.CoreV1().PersistentVolumeClaims(namespace).Delete(ctx, v.Name, *metav1.NewPreconditionDeleteOptions(string(v.UID)))
		if client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete volume %s", v.Name)
		}
	}
	return nil
}
