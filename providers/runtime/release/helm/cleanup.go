package helm

import (
	"bytes"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"helm.sh/helm/v3/pkg/kube"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// cleanUp deletes the objects of a failed first install. It retains volumes, and also Secrets, which may contain the password that a volume
// was initialized with.
func (c *Client) cleanUp() error {
	tried, err := c.attempts()
	if err != nil {
		return err
	}
	for _, r := range tried {
		if _, ok := r.Labels[labelHooks]; !ok {
			return nil // Delete nothing: the first release of Steading left failed installs running, so this one may be in use.
		}
	}
	if c.cluster != nil && c.component != "" {
		change, err := c.volumeChange(tried, retainedvolumes.Revision{})
		if err != nil {
			return err
		}
		if err := change.BeforeCleanUp(c.detached); err != nil {
			return err
		}
	}
	m, err := mergeManifests(tried...)
	if err != nil {
		return err
	}
	return c.deleteAll(m, kindClaim, kindSecret)
}

// deleteHooks deletes the hook objects of these revisions. Helm expects users to delete such objects, but an environment's users do not
// have permission to.
func (c *Client) deleteHooks(revisions []*helmrelease.Release) error {
	var errs []error
	for _, r := range revisions {
		for _, h := range r.Hooks {
			errs = append(errs, c.deleteAll(manifest(h.Manifest), c.keptKinds()...))
		}
	}
	return errors.Wrapf(errors.Join(errs...), "cannot delete the hooks of Helm release %s", c.name)
}

// deleteAll deletes the manifest's objects that the release owns. It skips keptKinds, and objects with Helm's keep policy.
func (c *Client) deleteAll(m manifest, keptKinds ...string) error {
	objs, err := render.Objects(m)
	if err != nil {
		return err
	}
	var doomed []*unstructured.Unstructured
	for _, obj := range objs {
		has, err := c.owns(obj)
		if err != nil {
			return err
		}
		if has && !slices.Contains(keptKinds, obj.GetKind()) && obj.GetAnnotations()[kube.ResourcePolicyAnno] != kube.KeepPolicy {
			doomed = append(doomed, obj)
		}
	}
	if m, err = manifestOf(doomed); err != nil || len(doomed) == 0 {
		return err
	}
	l, err := c.cfg.KubeClient.Build(bytes.NewReader(m), false)
	if err != nil {
		return err
	}
	_, errs := c.cfg.KubeClient.Delete(l)
	return errors.Join(errs...)
}
