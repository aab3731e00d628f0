// Package retainedvolumes retains the volumes that an upgrade, a rollback or the removal of a chart would delete. It marks them before
// the Helm operation, lists them, and deletes them on request.
package retainedvolumes

import (
	"context"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// IsUnused reports whether a claim is retained although its chart is still installed.
func IsUnused(claim *corev1.PersistentVolumeClaim) bool {
	return claim.Labels[names.LabelKept] == names.KeptUnused
}

// List returns an environment's retained volumes, sorted by name: those that their chart no longer uses, and those whose component is not
// installed. The result also includes every volume that was created for spec.volumes, because only the Environment shows which of them were
// removed. List reads Releases only if a component has such volumes.
func List(ctx context.Context, cluster, system client.Reader, id v1alpha1.Identity, namespace string) (all []steading.KeptVolume, _ error) {
	claims, releases := &corev1.PersistentVolumeClaimList{}, &v1alpha1.ReleaseList{}
	ours := client.MatchingLabels{names.LabelComposite: string(id.UID)}
	err := cluster.List(ctx, claims, client.InNamespace(namespace), ours, client.HasLabels{names.LabelKept})
	ofComponent := func(c corev1.PersistentVolumeClaim) bool { return c.Labels[names.LabelComponent] != "" }
	if err == nil && slices.ContainsFunc(claims.Items, ofComponent) {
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
		retained := IsUnused(&claim) || !installed && (component != "" || claim.Labels[names.LabelVolume] != "")
		if retained && claim.DeletionTimestamp == nil {
			all = append(all, steading.KeptVolume{Name: claim.Name, Component: component, Size: *claim.Spec.Resources.Requests.Storage(), UID: claim.UID})
		}
	}
	slices.SortFunc(all, func(a, b steading.KeptVolume) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

// Purge deletes the retained volumes that have one of the UIDs. A component's retained Secrets are deleted just before its last retained
// volume, so that after a failure the volume still exists and the purge can be retried.
func Purge(ctx context.Context, deployer kubernetes.Interface, namespace string, all []steading.KeptVolume, uids []string) error {
	stays := func(v steading.KeptVolume) bool { return !slices.Contains(uids, string(v.UID)) }
	for _, v := range slices.DeleteFunc(slices.Clone(all), stays) {
		isLast := !slices.ContainsFunc(all, func(other steading.KeptVolume) bool { return other.Component == v.Component && stays(other) })
		if err := purge(ctx, deployer, namespace, v, isLast && v.Component != ""); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete volume %s", v.Name)
		}
	}
	return nil
}

func purge(ctx context.Context, deployer kubernetes.Interface, namespace string, v steading.KeptVolume, withSecrets bool) error {
	claims := deployer.CoreV1().PersistentVolumeClaims(namespace)
	claim, err := claims.Get(ctx, v.Name, metav1.GetOptions{})
	if err != nil || claim.UID != v.UID || claim.Labels[names.LabelKept] == "" { // The list is cached, and a chart may use the claim again.
		return err
	}
	if withSecrets {
		selector := labels.Set{names.LabelComponent: v.Component}
		if IsUnused(claim) { // The component is installed, and needs its other Secrets.
			selector[names.LabelKept] = names.KeptUnused
		}
		err := deployer.CoreV1().Secrets(namespace).DeleteCollection(ctx, metav1.DeleteOptions{}, metav1.ListOptions{LabelSelector: selector.String()})
		if err != nil {
			return errors.Wrapf(err, "cannot delete the Secrets of component %s", v.Component)
		}
	}
	return claims.Delete(ctx, v.Name, *metav1.NewPreconditionDeleteOptions(string(v.UID)))
}
