package catalog

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

const (
	// SafetyAnnotation marks the manifest of a safety copy.
	SafetyAnnotation = "safety"
	// readBackFile in a bundle's folder has the time at which it was verified.
	readBackFile = "read-back"
)

// ErrNoBundle says that nothing in the bucket matches.
var ErrNoBundle = errors.New("there is no such bundle")

// Bundle opens a bundle, and refuses it unless it is the tenant's.
func (c *Catalog) Bundle(ctx context.Context, id string) (*bundle.Bundle, error) {
	b, err := bundle.Open(ctx, c.Buckets, c.Keys, id)
	if err != nil {
		return nil, err
	}
	if err := b.BelongsTo(string(c.Tenant.UID), c.adopted); err != nil {
		return nil, fmt.Errorf("%w with the Tenant's annotation %s: %s", err, names.AnnotationAdoptFrom, b.TenantUID)
	}
	return c.unlock(ctx, b)
}

// Find opens the newest of the tenant's bundles that match and are open to the requester. If that one is refused, no older one takes
// its place.
func (c *Catalog) Find(ctx context.Context, from steading.BackupSource) (*bundle.Bundle, error) {
	from.Tenant = cmp.Or(from.Tenant, c.Tenant.Tenant)
	ids, err := c.matching(ctx, from)
	if err != nil {
		return nil, err
	}
	missing := fmt.Errorf("%w: environment %s is not in %s of tenant %s; kubectl steading backups lists each backup with its environment",
		ErrNoBundle, from.Environment, cmp.Or(from.Export, "any export"), from.Tenant)
	own := from.Tenant == c.Tenant.Tenant
	if !own {
		missing = fmt.Errorf("%w, or no operator has allowed it with the Tenant's annotation %s", ErrNoBundle, names.AnnotationAdoptFrom)
	}
	var closed error
	for _, id := range ids {
		switch b, err := c.bundleFor(ctx, from.Requester, id); {
		case errors.Is(err, ErrAnotherPerson):
			closed = cmp.Or(closed, err)
		case bundle.ReasonOf(err) == bundle.AnotherTenant:
			if own {
				missing = err
			}
		case err != nil || from.Export != "" || b.Annotations[SafetyAnnotation] == "":
			return b, err
		}
	}
	return nil, cmp.Or(closed, missing)
}

// matching returns the bundle that a TenantExport names, or else those in the bucket, the newest first.
func (c *Catalog) matching(ctx context.Context, from steading.BackupSource) (ids []string, _ error) {
	export, own := &v1alpha1.TenantExport{}, from.Tenant == c.Tenant.Tenant
	if !own && c.adopted == "" {
		return nil, nil
	}
	if own && c.client.Get(ctx, client.ObjectKey{Namespace: names.TenantNamespace(from.Tenant), Name: from.Export}, export) == nil {
		for _, e := range export.Status.Environments {
			if e.Name == from.Environment && e.Phase == v1alpha1.Complete {
				return []string{e.Bundle}, nil
			}
		}
		if !export.Status.Phase.Final() {
			return nil, errors.Errorf("waiting for TenantExport %s", export.Name)
		}
	}
	entries, err := bundle.List(ctx, c.Buckets, path.Join(from.Tenant, from.Export))
	if err == nil && len(entries) == 0 && strings.Contains(from.Export, ".") {
		// The name of a found export works without its TenantExport too.
		entries, err = bundle.List(ctx, c.Buckets, from.Tenant)
		entries = slices.DeleteFunc(entries, func(e bundle.Entry) bool { return foundName(e.ID) != from.Export })
	}
	for _, e := range entries {
		if _, environment, _ := names.BundleOf(e.ID); e.Complete && environment == from.Environment {
			ids = append(ids, e.ID)
		}
	}
	slices.SortFunc(ids, func(a, b string) int { return strings.Compare(path.Base(b), path.Base(a)) })
	return ids, err
}

// Environments returns the names of those that have a bundle in the source's export, or in any if it names none.
func (c *Catalog) Environments(ctx context.Context, from steading.BackupSource) (all []string, _ error) {
	if from.Tenant != "" && from.Tenant != c.Tenant.Tenant {
		return nil, nil // Each of another tenant's bundles would have to show that it was given to this one.
	}
	entries, err := bundle.List(ctx, c.Buckets, path.Join(c.Tenant.Tenant, from.Export))
	for _, e := range slices.Backward(entries) {
		_, environment, _ := names.BundleOf(e.ID)
		if !e.Complete || slices.Contains(all, environment) {
			continue
		}
		// An earlier tenant may have had the same name.
		switch _, err := c.Bundle(ctx, e.ID); {
		case err == nil:
			all = append(all, environment)
		case bundle.ReasonOf(err) == "" && !errors.Is(err, ErrNoKey):
			return nil, err
		}
	}
	slices.Sort(all)
	return all, err
}

// MarkReadBack notes in the bucket that a bundle was verified, so that retention counts it on a rebuilt platform too.
func (c *Catalog) MarkReadBack(ctx context.Context, id string, at time.Time) error {
	text := strings.NewReader(at.UTC().Format(time.RFC3339))
	return c.Bucket.Put(ctx, bundle.Key(id, readBackFile), text, text.Size())
}

// readBack returns when a bundle was verified, or zero.
func (c *Catalog) readBack(ctx context.Context, id string) (time.Time, error) {
	r, err := c.Buckets.Get(ctx, bundle.Key(id, readBackFile))
	if errors.Is(err, fs.ErrNotExist) {
		return time.Time{}, nil
	}
	if err != nil {
		return time.Time{}, err
	}
	text, err := io.ReadAll(io.LimitReader(r, 64))
	at, _ := time.Parse(time.RFC3339, string(text)) // An invalid time means not verified.
	return at, errors.Join(err, r.Close())
}
