package helm

import (
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/runtime/render"
	"github.com/steading-dev/steading/providers/runtime/retainedvolumes"
)

// volumeChange reads the release's volumes for an operation that replaces the revisions in tried with the revision after.
func (c *Client) volumeChange(tried []*helmrelease.Release, after retainedvolumes.Revision) (*retainedvolumes.Change, error) {
	before, err := declaredByRecords(tried...)
	if err != nil {
		return nil, err
	}
	return retainedvolumes.Chart{Deployer: c.cluster, Identity: c.identity, Namespace: c.namespace, Component: c.component}.Change(c.detached, before, after)
}

// retainVolumes calls run, which replaces the revisions in tried with p, so that it deletes no volume that may contain data.
func (c *Client) retainVolumes(tried []*helmrelease.Release, p prepared, run func() error) error {
	if c.cluster == nil || c.component == "" && !c.togglesDocker(tried, p) {
		return run()
	}
	change, err := c.volumeChange(tried, p.volumes)
	if err != nil {
		return err
	}
	var noRoom error
	if p.checksRoom {
		noRoom = change.CheckRoom(c.storage)
	}
	// A refused change must not mark the volumes of the version that keeps running. Before a first install there is no such version, and
	// the marks let the user purge what an earlier component of the same name has left.
	if noRoom == nil || len(tried) == 0 {
		if err := change.BeforeUpgrade(c.detached); err != nil {
			return err
		}
	}
	if noRoom != nil {
		return &RefusedError{noRoom}
	}
	c.keepSecrets = c.keepSecrets || p.first && returnsToData(change, tried)
	if err := run(); err != nil {
		return err
	}
	_ = change.DeleteUnbound(c.detached) // Ignore the error, which must not cause a rollback. The claim is listed as retained instead.
	return nil
}

// togglesDocker reports whether an operation on the runtime adds or removes the docker sidecar's volume.
func (c *Client) togglesDocker(tried []*helmrelease.Release, p prepared) bool {
	claim := names.DockerClaim(c.identity.Tenant)
	wanted := slices.Contains(p.volumes.Claims, claim)
	return slices.ContainsFunc(tried, func(r *helmrelease.Release) bool { return strings.Contains(r.Manifest, claim) != wanted })
}

// returnsToData reports whether an install finds the volumes of an earlier component of the same name. The attempts in tried have failed.
func returnsToData(change *retainedvolumes.Change, tried []*helmrelease.Release) bool {
	if len(tried) == 0 {
		return change.HasData()
	}
	return change.HasDataFromBefore(tried[0].Info.FirstDeployed.Time)
}

// retainAtUninstall calls run, which uninstalls the revisions in tried, so that a component's volumes and their Secrets outlive it. The
// runtime is uninstalled only together with its namespace.
func (c *Client) retainAtUninstall(tried []*helmrelease.Release, run func() error) error {
	if c.cluster == nil || c.component == "" {
		return run()
	}
	change, err := c.volumeChange(tried, retainedvolumes.Revision{})
	if err != nil {
		return err
	}
	if err := change.BeforeUninstall(c.detached); err != nil {
		return err
	}
	c.keepSecrets = c.keepVolumes || change.HasData()
	if err := run(); err != nil {
		return err
	}
	return change.DeleteUnbound(c.detached)
}

// keptKinds returns the kinds that outlive a component. Secrets are retained with volumes, because they may contain the password that a
// volume was initialized with.
func (c *Client) keptKinds() []string {
	if c.keepSecrets {
		return []string{kindClaim, kindSecret}
	}
	return []string{kindClaim}
}

// excludeRetained removes a component's objects of keptKinds from the record that Helm uninstalls, so that they are not deleted. A later
// release of the same name adopts these objects.
func (c *Client) excludeRetained(last *helmrelease.Release) error {
	if c.component == "" {
		return nil
	}
	objs, err := render.Objects([]byte(last.Manifest))
	if err != nil {
		return errors.Wrapf(err, "cannot read the manifest of Helm release %s", c.name)
	}
	rest := slices.DeleteFunc(slices.Clone(objs), func(obj *unstructured.Unstructured) bool { return slices.Contains(c.keptKinds(), obj.GetKind()) })
	if len(rest) == len(objs) {
		return nil
	}
	m, err := manifestOf(rest)
	if err != nil {
		return err
	}
	last.Manifest = string(m)
	return errors.Wrapf(c.cfg.Releases.Update(last), "cannot remove the retained volumes from the record of Helm release %s", c.name)
}
