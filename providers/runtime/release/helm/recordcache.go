package helm

import (
	"context"
	"slices"

	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// recordCache is a storage driver for the records of one release, which lists and decodes them once between two writes. An upgrade queries
// them five times before it writes the first.
type recordCache struct {
	driver.Driver
	// secrets holds the records. It may be nil.
	secrets corev1client.SecretInterface
	release string
	// listed is nil before the first query, and after each write.
	listed []*helmrelease.Release
}

// cacheRecords caches the release's records until the returned function is called. Nothing else writes them during an operation.
func (c *Client) cacheRecords() (forget func()) {
	stored := c.cfg.Releases
	c.cfg.Releases = storage.Init(&recordCache{Driver: stored.Driver, secrets: c.recordSecrets, release: c.name})
	return func() { c.cfg.Releases = stored }
}

// Query returns the release's records. Helm selects either all of them, or those with one status.
func (d *recordCache) Query(labels map[string]string) (_ []*helmrelease.Release, err error) {
	if d.listed == nil {
		d.listed, err = d.Driver.Query(map[string]string{"name": d.release, "owner": "helm"})
		if err != nil {
			return nil, err // Not wrapped, because Helm inspects the error.
		}
	}
	status, hasStatus := labels["status"]
	found := slices.DeleteFunc(slices.Clone(d.listed), func(r *helmrelease.Release) bool { return hasStatus && r.Info.Status.String() != status })
	if len(found) == 0 {
		return nil, driver.ErrReleaseNotFound
	}
	return found, nil
}

// Create stores a new record.
func (d *recordCache) Create(key string, r *helmrelease.Release) error {
	d.listed = nil
	return d.Driver.Create(key, r)
}

// Update replaces a record.
func (d *recordCache) Update(key string, r *helmrelease.Release) error {
	d.listed = nil
	return d.Driver.Update(key, r)
}

// Delete deletes a record. Unlike Helm's driver, it does not read a listed record again.
func (d *recordCache) Delete(key string) (*helmrelease.Release, error) {
	listed := d.listed
	d.listed = nil
	i := slices.IndexFunc(listed, func(r *helmrelease.Release) bool { return recordName(r.Name, int64(r.Version)) == key })
	if i < 0 || d.secrets == nil {
		return d.Driver.Delete(key)
	}
	return listed[i], client.IgnoreNotFound(d.secrets.Delete(context.Background(), key, metav1.DeleteOptions{}))
}
