package helm

import (
	"slices"

	helmrelease "helm.sh/helm/v3/pkg/release"
	"helm.sh/helm/v3/pkg/storage"
	"helm.sh/helm/v3/pkg/storage/driver"
)

// Retain exempts revisions from the pruning of the history. Helm itself exempts only the last revision that it has applied, even if that
// revision is stopped or crashes.
func (c *Client) Retain(revisions []int64) { c.retained = revisions }

// retaining returns a storage from which an upgrade cannot prune the retained revisions.
func (c *Client) retaining(s *storage.Storage) *storage.Storage {
	d := retainingDriver{Driver: s.Driver}
	for _, revision := range c.retained {
		d.keys = append(d.keys, recordName(c.name, revision))
	}
	return storage.Init(d)
}

// retainingDriver is a storage driver that ignores the deletion of some records.
type retainingDriver struct {
	driver.Driver
	keys []string
}

// Delete deletes a record, unless it is retained.
func (d retainingDriver) Delete(key string) (*helmrelease.Release, error) {
	if slices.Contains(d.keys, key) {
		return d.Get(key)
	}
	return d.Driver.Delete(key)
}
