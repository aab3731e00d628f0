package retainedvolumes

import (
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// RetainInManifest changes a rendered StatefulSet so that Kubernetes deletes none of its volumes, neither with the StatefulSet nor when a
// stop or a change scales it down. The policy is not part of the pod template, so no pod restarts. Other kinds are left unchanged.
func RetainInManifest(obj *unstructured.Unstructured) {
	found, _, _ := unstructured.NestedFieldNoCopy(obj.Object, "spec", "persistentVolumeClaimRetentionPolicy")
	policy, _ := found.(map[string]any)
	for when, action := range policy {
		if obj.GetKind() == "StatefulSet" && action == string(appsv1.DeletePersistentVolumeClaimRetentionPolicyType) {
			policy[when] = string(appsv1.RetainPersistentVolumeClaimRetentionPolicyType)
		}
	}
}

// retainInSets changes the policy of the StatefulSets that are about to be deleted, if v0.10.0 or earlier has deployed them with a policy
// that deletes their volumes too.
func (c *Change) retainInSets(ctx context.Context) error {
	for _, set := range c.before.Sets {
		policy := set.Spec.PersistentVolumeClaimRetentionPolicy
		stays := slices.ContainsFunc(c.after.Sets, func(other appsv1.StatefulSet) bool { return other.Name == set.Name })
		if stays || policy == nil || policy.WhenDeleted != appsv1.DeletePersistentVolumeClaimRetentionPolicyType {
			continue
		}
		if err := c.retainInSet(ctx, set.Name); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot configure StatefulSet %s to retain its volumes", set.Name)
		}
	}
	return nil
}

// retainInSet sets a StatefulSet's retention policy to Retain. It waits until the StatefulSet controller has observed the new policy,
// because the controller could otherwise restore the volumes' owner references.
func (c *Change) retainInSet(ctx context.Context, name string) error {
	api := c.Deployer.AppsV1().StatefulSets(c.Namespace)
	const patch = `{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"}}}`
	if _, err := api.Patch(ctx, name, types.MergePatchType, []byte(patch), metav1.PatchOptions{}); err != nil {
		return err
	}
	return wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, time.Minute, true, func(ctx context.Context) (bool, error) {
		now, err := api.Get(ctx, name, metav1.GetOptions{})
		return err == nil && now.Status.ObservedGeneration >= now.Generation, err
	})
}
