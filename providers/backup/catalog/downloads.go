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
)

// DownloadOf returns the object key of the download file for a request.
func (c *Catalog) DownloadOf(q *v1alpha1.BundleRequest) string {
	return path.Join(names.Downloads(c.Tenant.Tenant), string(q.UID)+".tar")
}

// SweepDownloads deletes the tenant's download files whose BundleRequest no longer exists.
func (c *Catalog) SweepDownloads(ctx context.Context) error {
	// List the bucket before the BundleRequests. A request is created before its file, so a new file is never mistaken for an orphan.
	keys, err := c.Bucket.List(ctx, names.Downloads(c.Tenant.Tenant))
	requests := &v1alpha1.BundleRequestList{}
	if err := cmp.Or(err, c.client.List(ctx, requests, client.InNamespace(names.TenantNamespace(c.Tenant.Tenant)))); err != nil {
		return err
	}
	for _, key := range keys {
		if !slices.ContainsFunc(requests.Items, func(q v1alpha1.BundleRequest) bool { return c.DownloadOf(&q) == key }) {
			err = errors.Join(err, c.Bucket.Delete(ctx, key))
		}
	}
	return err
}
