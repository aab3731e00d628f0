package helm

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// MarkVolumes prepares a component's volumes for the uninstall. See [retainedvolumes.Component.Mark].
func (c *Client) MarkVolumes(ctx context.Context) error {
	if c.component == "" || c.cluster == nil {
		return nil
	}
	return retainedvolumes.Component{Deployer: c.cluster, Identity: c.identity, Namespace: c.namespace, Name: c.component, Keep: c.keepVolumes}.Mark(ctx)
}

// keptKinds returns the kinds that outlive the release. Secrets are retained with volumes, because they may contain the password that a
// volume was initialized with.
func (c *Client) keptKinds() []string {
	if c.keepVolumes {
		return []string{kindClaim, kindSecret}
	}
	return nil
}

// excludeRetained removes the objects of keptKinds from the record that Helm uninstalls, so that they are not deleted. A later release of
// the same name adopts these objects.
func (c *Client) excludeRetained(last *helmrelease.Release) error {
	if !c.keepVolumes {
		return nil
	}
	objs, err := render.Objects([]byte(last.Manifest))
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of Helm release %s", c.name)
	}
	m, err := manifestOf(slices.DeleteFunc(objs, func(obj *unstructured.Unstructured) bool { return slices.Contains(c.keptKinds(), obj.GetKind()) }))
	if err != nil {
		return err
	}
	last.Manifest = string(m)
	return errors.Wrapf(c.cfg.Releases.Update(last), "cannot remove the retained volumes from the record of Helm release %s", c.name)
}
