package catalog

import (
	"cmp"
	"context"
	"path"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/bucket"
)

// DownloadOf returns the object key of the download file for a request.
func (c *Catalog) DownloadOf(q *v1alpha1.BundleRequest) string {
	return path.Join(names.Downloads(c.Tenant.Tenant), string(q.UID)+".tar")
}

// SweepDownloads deletes the tenant's download files whose BundleRequest no longer exists, and aborts the uploads of such files.
func (c *Catalog) SweepDownloads(ctx context.Context) (err error) {
	for _, b := range c.Buckets {
		err = errors.Join(err, c.sweepDownloads(ctx, b))
	}
	return err
}

func (c *Catalog) sweepDownloads(ctx context.Context, b *bucket.Bucket) error {
	// List the bucket before the BundleRequests. A request is created before its file, so a new file is never mistaken for an orphan.
	keys, listing := b.List(ctx, names.Downloads(c.Tenant.Tenant))
	uploads, err := b.Uploads(ctx, names.Downloads(c.Tenant.Tenant))
	requests := &v1alpha1.BundleRequestList{}
	if err := cmp.Or(listing, c.client.List(ctx, requests, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant)))); err != nil {
		return err
	}
	requested := func(key string) bool {
		return slices.ContainsFunc(requests.Items, func(q v1alpha1.BundleRequest) bool { return c.DownloadOf(&q) == key })
	}
	for _, key := range keys {
		if !requested(key) {
			err = errors.Join(err, b.Delete(ctx, key))
		}
	}
	for _, u := range uploads {
		if !requested(u.Key) {
			err = errors.Join(err, b.Abort(ctx, u.Key, u.ID))
		}
	}
	return err
}
