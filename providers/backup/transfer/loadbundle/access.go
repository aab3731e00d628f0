package loadbundle

import (
	"cmp"
	"context"
	"encoding/json"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/urlaccess"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// SourceAccess returns the access that a bundle's environment had at the time of the backup, and the access that it has now. The newest
// backup stands for an environment that no longer exists.
func SourceAccess(ctx context.Context, r *reconciliation.Run, m bundle.Manifest) (urlaccess.Source, error) {
	saved, err := savedAccess(r, m)
	if err != nil {
		return nil, err
	}
	if m.Tenant == r.Tenant() && m.Environment != r.Claim.Name {
		source := &steading.Environment{}
		err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: m.Environment}, source)
		if !kerrors.IsNotFound(err) {
			current := urlaccess.Current(source, urlaccess.PolicyOf(r.Catalog.TenantSpec))
			return urlaccess.Source{saved, current}, errors.Wrapf(err, "cannot read the access of %s", m.Environment)
		}
	}
	newest, _, err := r.Catalog.Choose(ctx, steading.BackupSource{Tenant: m.Tenant, Environment: m.Environment})
	switch {
	case failure.Reason(err) != "": // The environment has no other usable backup.
		return urlaccess.Source{saved}, nil // A missing or damaged newer backup must not block this one.
	case err != nil:
		return nil, err
	}
	last, err := savedAccess(r, newest.Manifest)
	return urlaccess.Source{saved, last}, err
}

// savedAccess returns the access that an environment had when a bundle was written.
func savedAccess(r *reconciliation.Run, m bundle.Manifest) (urlaccess.Rules, error) {
	spec, err := SpecOf(m)
	if err != nil {
		return urlaccess.Rules{}, err
	}
	tenant := r.Catalog.TenantSpec
	if len(m.TenantSpec) > 0 {
		tenant = steading.TenantSpec{}
		if err := json.Unmarshal(m.TenantSpec, &tenant); err != nil {
			return urlaccess.Rules{}, failure.New(xpv2.ConditionReason(bundle.BundleInvalid), "the bundle's Tenant cannot be read: %v", err)
		}
	}
	policy := urlaccess.PolicyOf(tenant)
	// Bundles before v0.11.0 do not record the access, whose default was then Public.
	access := steading.Expose{Access: cmp.Or(steading.Access(m.Access), spec.Expose.Access, policy.Access, steading.AccessPublic)}
	return urlaccess.RulesOf(policy.AccessOf(access), spec.Expose.Routes, policy), nil
}
