// Package integrity keeps the status of TenantExports consistent with the bucket. An export becomes Failed when a file that its restore needs
// is missing or damaged, and Complete again when the file is back.
package integrity

import (
	"context"
	"slices"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/export"
)

// Exports corrects the status of a tenant's exports, both in the given slice and in the API server. If no bundle IDs are given, it
// checks every bundle. The bucket is listed after the exports were read, so a newly sealed bundle is never mistaken for a lost one.
func Exports(ctx context.Context, w client.StatusClient, c *catalog.Catalog, all []v1alpha1.TenantExport, bundles ...string) error {
	files, err := bundle.ListFiles(ctx, c.Buckets, c.Tenant.Tenant)
	if err != nil {
		return err
	}
	for i := range all {
		x := &all[i]
		if !x.Status.Phase.Final() {
			continue
		}
		before := x.Status.DeepCopy()
		for j := range x.Status.Environments {
			if e := &x.Status.Environments[j]; e.Sealed() && (len(bundles) == 0 || slices.Contains(bundles, e.Bundle)) {
				err = errors.Join(err, updateStatus(ctx, c, files, e))
			}
		}
		if !equality.Semantic.DeepEqual(before, &x.Status) {
			export.Summarize(x)
			err = errors.Join(err, errors.Wrapf(client.IgnoreNotFound(w.Status().Update(ctx, x)), "cannot update the status of TenantExport %s", x.Name))
		}
	}
	return err
}

// updateStatus updates an export's status from the state of its bundle. It leaves the status unchanged if the bundle is rejected because of the
// platform's keys, since that is not a fault of the backup.
func updateStatus(ctx context.Context, c *catalog.Catalog, files bundle.Listing, e *v1alpha1.EnvironmentExport) error {
	switch b, err := files.Open(e.Bundle, func(id string) (*bundle.Bundle, error) { return c.Bundle(ctx, id) }); {
	case err == nil:
		catalog.SetResult(b.Manifest, e)
	case bundle.Lost(err):
		catalog.Reject(e, string(bundle.ReasonOf(err)), err.Error())
	case bundle.ReasonOf(err) == "":
		return err
	}
	return nil
}
