package catalog

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"io/fs"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

const (
	// holdFile is the file in a bundle's folder with a copy of the backup's hold, so that the hold outlives the TenantExport.
	holdFile    = "hold"
	maxHoldFile = 256 << 10
)

// saveHold copies a backup's hold into the bucket. A failure is only logged, because a full store must not prevent deletions.
func (s *syncer) saveHold(ctx context.Context, c *Catalog, e *v1alpha1.EnvironmentExport) {
	text, err := json.Marshal(e.Hold)
	if err == nil {
		err = c.Bucket.Put(ctx, bundle.Key(e.Bundle, holdFile), bytes.NewReader(text), int64(len(text)))
	}
	if err != nil {
		s.o.Log.Info("Cannot copy a backup's hold into the bucket", "bundle", e.Bundle, "error", err)
	}
}

// savedHold returns the hold in a bundle's folder, or the zero value.
func (c *Catalog) savedHold(ctx context.Context, id string) (hold v1alpha1.Hold, _ error) {
	r, err := c.Buckets.Get(ctx, bundle.Key(id, holdFile))
	if errors.Is(err, fs.ErrNotExist) {
		return hold, nil
	}
	if err != nil {
		return hold, err
	}
	text, err := io.ReadAll(io.LimitReader(r, maxHoldFile))
	if json.Unmarshal(text, &hold) != nil { // The losses are found again if the later backups still show them.
		hold = v1alpha1.Hold{}
	}
	return hold, errors.Join(err, r.Close())
}

// toTenantWithNewLosses maps a TenantExport to its tenant, if the tenant's backups show a loss that is not recorded yet. Other backups thus
// cause no listing of the bucket.
func (s *syncer) toTenantWithNewLosses(ctx context.Context, export client.Object) []reconcile.Request {
	exports := &v1alpha1.TenantExportList{}
	err := s.Client.List(ctx, exports, client.InNamespace(export.GetNamespace()), client.UnsafeDisableDeepCopy)
	if err == nil && !retention.HasNewLosses(exports.Items, s.o.Clock.Now()) {
		return nil
	}
	return ToTenant(ctx, export)
}
