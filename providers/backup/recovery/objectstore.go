package recovery

import "github.com/steading-dev/steading/providers/backup/bucket"

// ObjectStore returns the bucket in the built-in object store, or nil if the platform has no such store.
func (d *Destination) ObjectStore() *bucket.Bucket {
	if d.InCluster {
		return d.Bucket
	}
	return d.store
}
