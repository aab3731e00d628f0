package catalog

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/retention"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/internal/ensure"
)

// RetentionState returns the facts from the API server on which the deletion of a tenant's backups depends. Its claims and Releases are
// the cache's own objects, and must not be modified.
func RetentionState(ctx context.Context, r client.Reader, tenant retention.Tenant, exports []v1alpha1.TenantExport, now time.Time) (*retention.State, error) {
	claims, releases := &steading.EnvironmentList{}, &runtimev1.ReleaseList{}
	restores, origins := &v1alpha1.TenantRestoreList{}, &v1alpha1.OriginList{}
	shared := client.UnsafeDisableDeepCopy
	err := cmp.Or(
		r.List(ctx, claims, client.InNamespace(names.TenantNamespace(tenant.Name)), shared),
		r.List(ctx, releases, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelTenant: tenant.Name}, shared),
		r.List(ctx, restores, shared),
		r.List(ctx, origins, shared),
	)
	if err != nil {
		return nil, errors.Wrap(err, "cannot read the objects that need backups")
	}
	return retention.ForController(now, tenant, exports, retention.DependentsOf(claims.Items, releases.Items, restores.Items, origins.Items)), nil
}

// Delete deletes those candidates that [retention.State.Decide] permits, with their TenantExports. It is provider-backup's only way to
// delete a backup.
func (c *Catalog) Delete(ctx context.Context, s *retention.State, cause retention.Cause, candidates []retention.Backup) (err error) {
	going, err := c.decide(ctx, s, cause, candidates)
	if err != nil {
		return err
	}
	left, needed := map[*v1alpha1.TenantExport]int{}, map[string]bool{}
	for _, b := range going {
		left[b.Export]++
	}
	for _, b := range going {
		result := kept
		if !needed[b.Bundle] {
			var failure error
			result, failure = c.deleteFiles(ctx, s, cause, b)
			err = errors.Join(err, errors.Wrapf(failure, "cannot delete bundle %s", b.Bundle))
		}
		if result != deleted {
			for _, base := range s.BasesOf(b) {
				needed[base] = true
			}
		}
		if result != kept {
			left[b.Export]--
		}
		if left[b.Export] == 0 && cause != retention.Abandoned {
			err = errors.Join(err, ensure.Delete(ctx, c.catalogs.Client, b.Export))
		}
	}
	return err
}

// decide returns the backups to delete, in order. If there are any, it decides again with the current contents of the bucket.
func (c *Catalog) decide(ctx context.Context, s *retention.State, cause retention.Cause, candidates []retention.Backup) ([]retention.Backup, error) {
	going := s.Decide(cause, candidates).Delete
	var ids []string
	for _, b := range going {
		if b.Sealed() || cause == retention.Abandoned {
			ids = append(ids, b.Bundle)
		}
	}
	if len(ids) == 0 {
		return going, nil
	}
	files, err := c.list(ctx)
	if err != nil {
		return nil, err
	}
	files.addTo(s)
	s.Needs, err = bundle.Needs(ctx, c.Buckets, files.entries, ids)
	if err != nil {
		return nil, err
	}
	return s.Decide(cause, going).Delete, nil
}

// An outcome is what has happened to a backup's files.
type outcome int

const (
	// kept means that the files and the TenantExport stay.
	kept outcome = iota
	// disowned means that the files stay, because they cannot be shown to be this tenant's. The TenantExport is deleted.
	disowned
	deleted
)

// deleteFiles deletes a backup's folder, after verifying that its bundle belongs to this tenant.
func (c *Catalog) deleteFiles(ctx context.Context, s *retention.State, cause retention.Cause, b retention.Backup) (outcome, error) {
	if cause != retention.Abandoned {
		if !b.Sealed() || !s.Stored[b.Bundle] { // Any remaining files are deleted later, as an abandoned upload.
			return deleted, nil
		}
		switch opened, err := c.Bundle(ctx, b.Bundle); {
		case bundle.ReasonOf(err) != "":
			return disowned, nil
		case err != nil:
			return kept, err
		case cause == retention.Rotation && opened.TenantUID != string(c.Tenant.UID): // The status of a backup before v0.9.0 names no Tenant.
			return kept, nil
		}
	}
	if err := bundle.Delete(ctx, c.Buckets, b.Bundle); err != nil {
		return kept, err
	}
	return deleted, nil
}

// longestTransfer returns how long a backup or a restore can plausibly leave a bundle unchanged.
func (c *Catalog) longestTransfer() time.Duration {
	return 24*time.Hour + max(c.Config.MaxPause.Duration(), c.Config.MaxRestore.Duration())
}

// deleteAbandoned deletes what failed backups have left in the bucket.
func (c *Catalog) deleteAbandoned(ctx context.Context, s *retention.State, files *listing) error {
	cutoff := s.Now.Add(-c.longestTransfer())
	var folders []retention.Backup
	s.Uploading = map[string]bool{}
	for _, e := range files.entries {
		if began, ours := bundle.Began(e.ID); ours && !e.Complete {
			folders = append(folders, retention.Folder(e.ID))
			s.Uploading[e.ID] = slices.ContainsFunc(append(files.modifiedIn(e.ID), began), cutoff.Before)
		}
	}
	_, aborting := c.Bucket.AbortAbandoned(ctx, c.Tenant.Tenant, cutoff)
	return errors.Join(c.Delete(ctx, s, retention.Abandoned, folders), aborting)
}
