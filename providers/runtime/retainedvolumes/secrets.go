package retainedvolumes

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/names"
)

// markSecrets retains the Secrets that leave the manifest if keep is true, because they may contain the password that a retained volume was
// initialized with. It removes the marks from the Secrets that the new revision uses again.
func (c *Change) markSecrets(ctx context.Context, keep bool) error {
	secrets, err := c.Deployer.CoreV1().Secrets(c.Namespace).List(ctx, metav1.ListOptions{LabelSelector: labels.Set{names.LabelComponent: c.Component}.String()})
	if err != nil {
		return errors.Wrapf(err, "cannot list the Secrets of component %s", c.Component)
	}
	for _, s := range secrets.Items {
		rendered, marked := slices.Contains(c.after.Secrets, s.Name), s.Labels[names.LabelKept] != ""
		retained := keep && !rendered && slices.Contains(c.before.Secrets, s.Name)
		var err error
		switch {
		case rendered && marked:
			err = c.markSecret(ctx, s.Name, "", "")
		case c.after.Mentioned[s.Name] && (retained || marked): // Pods still need the Secret, so a purge must not delete it.
			err = c.markSecret(ctx, s.Name, "", kube.KeepPolicy)
		case retained:
			err = c.markSecret(ctx, s.Name, names.KeptUnused, kube.KeepPolicy)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// markSecret sets a Secret's label [names.LabelKept] and Helm's resource policy. An empty value removes either.
func (c *Change) markSecret(ctx context.Context, name, kept, policy string) error {
	patch, err := json.Marshal(map[string]any{"metadata": map[string]any{
		"labels":      map[string]any{names.LabelKept: orNull(kept)},
		"annotations": map[string]any{kube.ResourcePolicyAnno: orNull(policy)},
	}})
	if err == nil {
		_, err = c.Deployer.CoreV1().Secrets(c.Namespace).Patch(ctx, name, types.MergePatchType, patch, metav1.PatchOptions{})
	}
	return errors.Wrapf(client.IgnoreNotFound(err), "cannot mark Secret %s", name)
}
