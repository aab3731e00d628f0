package retainedvolumes

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	"github.com/steading-dev/steading/providers/runtime/volumetracking"
)

// A Chart identifies the chart of a component or of the runtime in an environment.
type Chart struct {
	// Deployer is a client with the deployer's permissions in the environment's namespace.
	Deployer  kubernetes.Interface
	Identity  v1alpha1.Identity
	Namespace string
	// Component is empty for the runtime, of whose volumes only that of the docker sidecar is handled here. The runtime chart retains its
	// other volumes itself.
	Component string
}

// A Revision holds the volumes and Secrets that one or more Helm revisions declare. The zero value declares nothing.
type Revision struct {
	volumetracking.Declared
	// Sizes maps the names in Claims and Hooks to the requested storage.
	Sizes map[string]resource.Quantity
	// Secrets lists the names of the rendered Secrets.
	Secrets []string
	// Mentioned is the set of strings in the pod templates. It includes the name of every Secret that a pod refers to.
	Mentioned map[string]bool
}

// A Change is a Helm operation on a chart, with the PersistentVolumeClaims that existed when it began.
type Change struct {
	Chart
	before, after Revision
	// all holds the claims of the namespace, and own those of the chart.
	all, own []corev1.PersistentVolumeClaim
}

// Change reads the claims for an operation that replaces the revision before with the revision after.
func (c Chart) Change(ctx context.Context, before, after Revision) (*Change, error) {
	claims, err := c.Deployer.CoreV1().PersistentVolumeClaims(c.Namespace).List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, errors.Wrapf(err, "cannot list the volumes in namespace %s", c.Namespace)
	}
	change := &Change{Chart: c, before: before, after: after}
	for _, claim := range claims.Items {
		if claim.DeletionTimestamp != nil {
			continue
		}
		change.all = append(change.all, claim)
		if change.owns(claim) {
			change.own = append(change.own, claim)
		}
	}
	return change, nil
}

func (c *Change) owns(claim corev1.PersistentVolumeClaim) bool {
	switch component := claim.Labels[names.LabelComponent]; {
	case c.Component == "":
		return claim.Name == names.DockerClaim(c.Identity.Tenant)
	case component == "":
		return volumetracking.ClaimedBy(c.before.Sets, claim.Name)
	default:
		return component == c.Component
	}
}

// mayHaveData reports whether a pod can have mounted the claim, which requires a PersistentVolume.
func mayHaveData(claim corev1.PersistentVolumeClaim) bool {
	return claim.Spec.VolumeName != "" || claim.Status.Phase == corev1.ClaimBound
}

// HasData reports whether one of the chart's volumes may contain data.
func (c *Change) HasData() bool { return slices.ContainsFunc(c.own, mayHaveData) }

// HasDataFromBefore reports whether a volume that was created before t may contain data.
func (c *Change) HasDataFromBefore(t time.Time) bool {
	return slices.ContainsFunc(c.own, func(claim corev1.PersistentVolumeClaim) bool {
		return mayHaveData(claim) && claim.CreationTimestamp.Time.Before(t.Truncate(time.Second))
	})
}

// BeforeUpgrade prepares an install, an upgrade or a rollback. It protects the volumes that leave the chart and their Secrets from Helm,
// marks those that the new revision does not use, and removes that mark from those that it uses again.
func (c *Change) BeforeUpgrade(ctx context.Context) error {
	if err := c.retainInSets(ctx); err != nil {
		return err
	}
	keepSecrets := false
	for _, claim := range c.own {
		kept := names.KeptUnused
		if c.after.Wants(claim.Name) {
			kept = ""
		}
		if c.leaves(claim) || claim.Labels[names.LabelKept] != kept {
			if err := c.mark(ctx, claim, kept); err != nil {
				return err
			}
		}
		keepSecrets = keepSecrets || c.leaves(claim) && mayHaveData(claim)
	}
	if c.Component == "" || len(c.own) == 0 {
		return nil
	}
	return c.markSecrets(ctx, keepSecrets)
}

// leaves reports whether the change removes a claim from the manifest, or ends its use. A claim that leaves the manifest can stay in use,
// for example through a value such as existingClaim.
func (c *Change) leaves(claim corev1.PersistentVolumeClaim) bool {
	return slices.Contains(c.before.Claims, claim.Name) && !slices.Contains(c.after.Claims, claim.Name) ||
		(c.before.Wants(claim.Name) || !IsUnused(&claim)) && !c.after.Wants(claim.Name)
}

// BeforeUninstall marks the chart's volumes as those of a removed component.
func (c *Change) BeforeUninstall(ctx context.Context) error { return c.markAll(ctx, "true") }

// BeforeCleanUp prepares the deletion of a failed install's StatefulSets. It labels their volumes, which could otherwise not be attributed
// to the component afterwards.
func (c *Change) BeforeCleanUp(ctx context.Context) error {
	c.own = slices.DeleteFunc(c.own, func(claim corev1.PersistentVolumeClaim) bool {
		return !volumetracking.ClaimedBy(c.before.Sets, claim.Name)
	})
	return c.markAll(ctx, "")
}

func (c *Change) markAll(ctx context.Context, kept string) error {
	if err := c.retainInSets(ctx); err != nil {
		return err
	}
	for _, claim := range c.own {
		if err := c.mark(ctx, claim, kept); err != nil {
			return err
		}
	}
	return nil
}

// mark sets a claim's label [names.LabelKept], or removes it if kept is empty. It also gives the claim Helm's keep policy, and the
// environment's identity, which a StatefulSet does not propagate to its claims.
func (c *Change) mark(ctx context.Context, claim corev1.PersistentVolumeClaim, kept string) error {
	metadata := map[string]any{
		"annotations": map[string]any{kube.ResourcePolicyAnno: kube.KeepPolicy},
		"labels": map[string]any{
			names.LabelKept: orNull(kept), names.LabelComponent: orNull(c.Component),
			names.LabelTenant: c.Identity.Tenant, names.LabelEnvironment: c.Identity.Environment, names.LabelComposite: c.Identity.UID,
		},
	}
	if volumetracking.ClaimedBy(c.before.Sets, claim.Name) {
		metadata["ownerReferences"] = nil
	}
	patch, err := json.Marshal(map[string]any{"metadata": metadata})
	if err == nil {
		_, err = c.Deployer.CoreV1().PersistentVolumeClaims(c.Namespace).Patch(ctx, claim.Name, types.MergePatchType, patch, metav1.PatchOptions{})
	}
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot mark volume %s", claim.Name)
}

// orNull returns the value of a merge patch that sets a field, or that removes the field if the value is empty.
func orNull(value string) any {
	if value == "" {
		return nil
	}
	return value
}

// DeleteUnbound deletes the claims that the new revision does not use and that never got a volume. Call it after Helm has succeeded.
func (c *Change) DeleteUnbound(ctx context.Context) error {
	api := c.Deployer.CoreV1().PersistentVolumeClaims(c.Namespace)
	for _, earlier := range c.own {
		if mayHaveData(earlier) || c.after.Wants(earlier.Name) {
			continue
		}
		claim, err := api.Get(ctx, earlier.Name, metav1.GetOptions{}) // The claim may have been bound during the operation.
		if err == nil && !mayHaveData(*claim) {
			err = api.Delete(ctx, claim.Name, *metav1.NewRVDeletionPrecondition(claim.ResourceVersion))
		}
		if client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot delete the unbound volume claim %s", earlier.Name)
		}
	}
	return nil
}
