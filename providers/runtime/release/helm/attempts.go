package helm

import (
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/releaseutil"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/steading-dev/steading/providers/runtime/render"
)

// attempts returns the deployed revision and all later revisions, oldest first. Any of these revisions may have objects on the cluster.
// Helm alone would orphan some of the objects: an upgrade compares only with the deployed revision, and an uninstall reads only the last
// revision.
func (c *Client) attempts() ([]*helmrelease.Release, error) {
	rs, err := c.cfg.Releases.History(c.name)
	if err != nil {
		return nil, errors.Wrapf(err, "cannot read Helm release %s", c.name)
	}
	if len(rs) == 0 {
		return nil, errors.Errorf("no record of Helm release %s can be read", c.name)
	}
	releaseutil.SortByRevision(rs)
	var tried []*helmrelease.Release
	for _, r := range rs {
		switch r.Info.Status {
		case helmrelease.StatusDeployed:
			tried = []*helmrelease.Release{r}
		case helmrelease.StatusSuperseded:
		default:
			tried = append(tried, r)
		}
	}
	if len(tried) == 0 {
		tried = rs[len(rs)-1:]
	}
	for _, r := range tried {
		if err := c.disown(r); err != nil {
			return nil, err
		}
	}
	return tried, nil
}

// comparedWith returns a Helm storage in which the deployed revision appears to include the objects of all failed attempts, so that an
// upgrade deletes those objects. The stored manifest of the deployed revision is unchanged, because a rollback needs it.
func (c *Client) comparedWith(tried []*helmrelease.Release) (*storage.Storage, error) {
	from, failed := tried[0], tried[1:]
	if from.Info.Status != helmrelease.StatusDeployed {
		// Without a deployed revision, Helm compares with the last revision, so merge all attempts into that revision.
		return c.cfg.Releases, c.mergeIntoLast(tried)
	}
	if len(failed) == 0 {
		return c.cfg.Releases, nil
	}
	if err := c.mergeIntoLast(failed); err != nil {
		return nil, err
	}
	m, err := mergeManifests(from, failed[len(failed)-1])
	if err != nil {
		return nil, errors.Wrapf(err, "cannot merge the manifests of Helm release %s", c.name)
	}
	return storage.Init(manifestOverride{Driver: c.cfg.Releases.Driver, revision: from.Version, own: from.Manifest, shown: string(m)}), nil
}

// mergeIntoLast merges the manifests of the revisions into the last revision's record, because Helm ignores the earlier revisions. The last
// revision must be failed or about to be uninstalled.
func (c *Client) mergeIntoLast(rs []*helmrelease.Release) error {
	if len(rs) < 2 {
		return nil
	}
	m, err := mergeManifests(rs...)
	if err != nil {
		return errors.Wrapf(err, "cannot merge the manifests of Helm release %s", c.name)
	}
	last := rs[len(rs)-1]
	last.Manifest = string(m)
	return errors.Wrapf(c.cfg.Releases.Update(last), "cannot store the merged manifest of Helm release %s", c.name)
}

// mergeManifests merges the manifests of several revisions.
func mergeManifests(rs ...*helmrelease.Release) (manifest, error) {
	type key struct {
		schema.GroupKind
		namespace, name string
	}
	at := map[key]int{}
	var all []*unstructured.Unstructured
	for _, r := range rs {
		objs, err := render.Objects([]byte(r.Manifest))
		if err != nil {
			return nil, err
		}
		for _, obj := range objs {
			k := key{obj.GroupVersionKind().GroupKind(), obj.GetNamespace(), obj.GetName()}
			if i, ok := at[k]; ok {
				all[i] = mergeObjects(all[i], obj)
				continue
			}
			at[k] = len(all)
			all = append(all, obj)
		}
	}
	return manifestOf(all)
}

// manifestOverride is a storage driver that substitutes the manifest of one revision.
type manifestOverride struct {
	driver.Driver
	revision   int
	own, shown string
}

// Query returns the revision with the substitute manifest.
func (d manifestOverride) Query(labels map[string]string) ([]*helmrelease.Release, error) {
	rs, err := d.Driver.Query(labels)
	out := slices.Clone(rs)
	for i, r := range out {
		out[i] = d.with(d.shown, r)
	}
	return out, err // Not wrapped, because Helm inspects the error.
}

// Update stores the revision with its original manifest.
func (d manifestOverride) Update(key string, r *helmrelease.Release) error {
	return d.Driver.Update(key, d.with(d.own, r))
}

func (d manifestOverride) with(manifest string, r *helmrelease.Release) *helmrelease.Release {
	if r.Version != d.revision {
		return r
	}
	c := *r
	c.Manifest = manifest
	return &c
}
