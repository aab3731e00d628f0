package restore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/allowlist"
	"github.com/steading-dev/steading/internal/seedbackup"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
)

// acceptRefresh implements the step Accept for spec.refresh.
func (r inPlace) acceptRefresh(ctx context.Context) error {
	spec := r.owner.Spec
	if waits, err := r.awaitSeed(ctx); waits || err != nil {
		return err
	}
	seed, err := r.Catalog.ChooseSeed(ctx, spec.From, r.Claim.Name)
	if err != nil {
		return err
	}
	spec.From.Export = cmp.Or(seed.Export, spec.From.Export)
	from, err := loadbundle.Find(ctx, r.Run, spec.From, func(m bundle.Manifest) ([]bundle.Artifact, error) {
		if err := cmp.Or(r.checkNetwork(ctx, m), checkAccess(ctx, r.Run, m)); err != nil {
			return nil, err
		}
		return r.refreshed(m)
	}, loadbundle.WhilePreparing)
	if from == nil {
		return err
	}
	if r.mayHaveImageVolumes(from.Manifest) {
		if err := from.AddImageVolumes(r.Run); err != nil {
			return err
		}
		if spec.Service == "" {
			from.AddSyncedMounts(r.Claim.Spec)
		}
	}
	if spec.Service != "" {
		noteSharedVolumes(r.Status, r.Claim.Spec, spec.Service, from.Wanted)
	}
	if err := loadbundle.Accept(ctx, r.Run, from); err != nil {
		return err
	}
	r.Status.Message = "the backup is compatible with the environment"
	if seed.Newer != "" {
		r.Status.Note("the newer backup %s was skipped, since no user requested it, and the seed sets spec.backup.files", seed.Newer)
	}
	return nil
}

// awaitSeed reports whether the refresh waits for a backup of its seed. It ignores a TenantExport that has yet to back up the refreshed
// environment too, because that TenantExport may be waiting for the refresh.
func (r inPlace) awaitSeed(ctx context.Context) (waits bool, _ error) {
	from := r.owner.Spec.From
	unfinished, err := r.Catalog.UnfinishedSeedBackups(ctx, from, r.Claim.Name)
	for i := range unfinished {
		if x := &unfinished[i]; !seedbackup.Unfinished(x, r.Claim.Name) {
			r.Status.Wait(seedbackup.Waiting(x, from.Environment))
			return true, nil
		}
	}
	return false, err
}

// checkNetwork rejects a bundle whose environment is more restricted than this one. An environment may always get its own data back.
func (r inPlace) checkNetwork(ctx context.Context, m bundle.Manifest) error {
	if m.EnvironmentUID == string(r.Claim.UID) {
		return nil
	}
	saved, err := loadbundle.SpecOf(m)
	if err != nil {
		return err
	}
	source := &steading.Environment{}
	if m.Tenant == r.Tenant() {
		if err := r.Uncached.Get(ctx, client.ObjectKey{Namespace: r.Claim.Namespace, Name: m.Environment}, source); client.IgnoreNotFound(err) != nil {
			return errors.Wrapf(err, "cannot read the network rules of %s", m.Environment)
		}
	}
	return refresh.CheckNetwork(r.Claim, m.Environment, allowlist.ForCopy(source, saved.Network), r.Catalog.TenantSpec.Network)
}

// refreshed returns the requested artifacts, except those that a refresh keeps.
func (r inPlace) refreshed(m bundle.Manifest) ([]bundle.Artifact, error) {
	wanted, err := selector(r.owner.Spec, r.Claim.Spec)(m)
	onlyImageVolumes := r.owner.Spec.Service != "" && r.mayHaveImageVolumes(m) // The only error for a service of the backup is that it has no stores.
	if err != nil && !onlyImageVolumes {
		return nil, err
	}
	saved, err := loadbundle.SpecOf(m)
	if err != nil {
		return nil, err
	}
	wanted = slices.DeleteFunc(slices.Clone(wanted), func(a bundle.Artifact) bool {
		return a.Kind == catalog.SecretsKind || refresh.Keeps(catalog.StoreOf(a), saved, r.Claim.Spec)
	})
	if len(wanted) == 0 && !r.mayHaveImageVolumes(m) {
		return nil, loadbundle.NothingToRefresh(m)
	}
	return wanted, nil
}

// mayHaveImageVolumes reports whether the refresh includes a service that the backup has too.
func (r inPlace) mayHaveImageVolumes(m bundle.Manifest) bool {
	saved, err := loadbundle.SpecOf(m)
	return err == nil && cmp.Or(r.owner.Spec.Component, names.RuntimeContainer) == names.RuntimeContainer &&
		refresh.SharesService(saved, r.Claim.Spec, r.owner.Spec.Service)
}

// refreshRemedy returns the end of the message of a refresh that has failed after it had changed data.
func refreshRemedy(owner *v1alpha1.TenantRestore) string {
	tenant, _ := names.TenantOf(owner.Namespace)
	_, source, _ := names.BundleOf(owner.Status.Bundle)
	target := tenant + "/" + owner.Spec.Environment
	var stores []string
	for _, s := range owner.Status.Stores {
		if s.State != v1alpha1.StoreWaiting {
			stores = append(stores, s.Describe())
		}
	}
	return fmt.Sprintf("the environment stays stopped, because the data of %s in %s may be incomplete or unmasked. "+
		"For the commands to try again or to return to the earlier data, run kubectl steading why %s", source, strings.Join(stores, ", "), target)
}
