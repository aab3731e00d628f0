package recovery

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
)

// An Import creates a tenant and its environments from their backups. It replaces nothing that exists, so it may run again.
type Import struct {
	Client Cluster
	// Own is the destination of the platform that receives the tenant.
	Own *Destination
	// Foreign is the destination of another platform, and Kit is that platform's kit. If they are set, the bundles are copied from Foreign
	// to Own. Foreign and Kit are nil if Own already contains the bundles.
	Foreign *Destination
	Kit     *Kit
	// Tenant is the tenant's name in the backups, and As is its name after the import.
	Tenant, As string
	// Environments lists the environments to import. The default is all environments that have a backup.
	Environments []string
	// DryRun only prints what would be done.
	DryRun bool
	// Patience is how long to wait for the tenant's namespace.
	Patience time.Duration
	// Say is called with a line of output for each object.
	Say func(string)
}

// Run imports the tenant and its environments. It continues after an environment fails, and returns all errors. It does not wait for the
// restores to finish.
func (i Import) Run(ctx context.Context) error {
	backups, err := i.backups(ctx)
	if err != nil {
		return err
	}
	ids, err := backups.newestFirst(ctx, i.Tenant)
	if err != nil {
		return err
	}
	environments, err := i.environments(ids)
	if err != nil {
		return err
	}
	heir, err := i.readTarget(ctx, backups, ids)
	if err != nil {
		return err
	}
	chosen, failures := i.choose(ctx, backups, environments, heir)
	if len(chosen) == 0 {
		return failures
	}
	if err := i.declare(ctx, heir, chosen); err != nil {
		return errors.Join(failures, err)
	}
	for _, b := range chosen {
		if err := i.restore(ctx, b); err != nil {
			failures = errors.Join(failures, fmt.Errorf("environment %s: %w", b.Environment, err))
		}
	}
	return failures
}

// backups returns the tenant's bundles. Bundles of another platform are opened with that platform's identities and this platform's signing
// key, so that their copies are signed by this platform.
func (i Import) backups(ctx context.Context) (*Backups, error) {
	if i.Foreign == nil {
		return i.Own.Backups(ctx, i.Tenant)
	}
	theirs := i.Foreign.Keys
	backups, err := i.Foreign.Backups(ctx, i.Tenant)
	if err != nil {
		return nil, err
	}
	backups.keys = &bundle.Keys{Identities: theirs.Identities, Trusted: slices.Clone(theirs.Trusted), Signer: i.Own.Keys.Signer}
	return backups, backups.keys.Trust(theirs.PublicKey())
}

// environments returns the names of the environments to import.
func (i Import) environments(ids []string) (all []string, _ error) {
	for _, id := range ids {
		_, environment, _ := names.BundleOf(id)
		all = append(all, environment)
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("the bucket has no backup of tenant %s: kubectl steading bundles list shows the available backups", i.Tenant)
	}
	for _, asked := range i.Environments {
		if !slices.Contains(all, asked) {
			return nil, fmt.Errorf("tenant %s has no backup of an environment %s: to list the environments that have a backup, use --dry-run without --environment", i.Tenant, asked)
		}
	}
	if len(i.Environments) > 0 {
		all = i.Environments
	}
	return slices.Compact(slices.Sorted(slices.Values(all))), nil
}

// choose returns the bundle of each environment that does not exist on the platform, newest first.
func (i Import) choose(ctx context.Context, backups *Backups, environments []string, h targetTenant) (chosen []*bundle.Bundle, failures error) {
	for _, name := range environments {
		_, err := i.Client.Get(ctx, environmentKind, names.TenantNamespace(i.As), name)
		if err == nil {
			i.printOutcome(name, "exists, and keeps its data")
			continue
		}
		var b *bundle.Bundle
		var passedOver []string
		if kerrors.IsNotFound(err) {
			b, passedOver, err = backups.choose(ctx, i.Tenant, name, h.admit)
		}
		for _, why := range passedOver {
			i.printOutcome(name, why)
		}
		switch {
		case bundle.ReasonOf(err) == bundle.BundleNotFound && len(passedOver)+len(i.Environments) == 0:
			i.printOutcome(name, "skipped: its backups are all safety copies, or belong to another tenant of the same name")
		case err != nil:
			failures = errors.Join(failures, fmt.Errorf("environment %s: %w", name, err))
		default:
			chosen = append(chosen, b)
		}
	}
	slices.SortStableFunc(chosen, func(a, b *bundle.Bundle) int { return b.CreatedAt.Compare(a.CreatedAt) })
	return chosen, failures
}

// restore creates the Environment claim that is saved in a bundle, with spec.from set so that its data is restored.
func (i Import) restore(ctx context.Context, b *bundle.Bundle) error {
	claim := &unstructured.Unstructured{}
	if err := json.Unmarshal(b.Claim, claim); err != nil {
		return fmt.Errorf("cannot read the claim in bundle %s: %w", b.ID, err)
	}
	claim.SetNamespace(names.TenantNamespace(i.As))
	from := newestGood()
	if i.As != i.Tenant {
		from["tenant"] = i.Tenant
	}
	if err := unstructured.SetNestedMap(claim.Object, from, "spec", "from"); err != nil {
		return err
	}
	if !i.DryRun {
		if err := i.copyBundle(ctx, b); err != nil {
			return err
		}
		if _, err := i.Client.in(environmentKind, claim.GetNamespace()).Create(ctx, claim, metav1.CreateOptions{}); err != nil {
			return err
		}
	}
	line := fmt.Sprintf("%s from backup %s, with data as of %s", i.would("created", "be created"), b.Export, cmp.Or(b.DataAt, b.CreatedAt).UTC().Format(time.RFC3339))
	if b.Private {
		line += "; the restore waits until an owner provides the backup's key in spec.from.keySecretRef"
	}
	if place := text(claim, "spec", "contextRef", "name"); place != "" && place != steading.PlatformContext {
		line += "; it needs the Context " + place
	}
	i.printOutcome(b.Environment, line)
	return nil
}

// copyBundle copies another platform's bundle into this platform's bucket.
func (i Import) copyBundle(ctx context.Context, b *bundle.Bundle) error {
	if i.Foreign == nil {
		return nil
	}
	buckets, err := i.Own.Holding(i.As)
	if err != nil {
		return err
	}
	entries, err := bundle.List(ctx, buckets, b.ID)
	if err != nil {
		return err
	}
	if !slices.Contains(entries, bundle.Entry{ID: b.ID, Complete: true}) {
		return b.Copy(ctx, buckets, i.Own.Recipients)
	}
	if _, err := bundle.Open(ctx, buckets, i.Own.Keys, b.ID); err != nil {
		return fmt.Errorf("this platform's bucket has bundle %s already, but that copy is refused; give each platform its own prefix: %w", b.ID, err)
	}
	return nil
}

func (i Import) printOutcome(environment, what string) {
	i.Say(fmt.Sprintf("%s %s/%s: %s", steading.EnvironmentKind, names.TenantNamespace(i.As), environment, what))
}

// would returns the wording of an outcome for a real run or a dry run.
func (i Import) would(done, dry string) string {
	if i.DryRun {
		return "would " + dry
	}
	return done
}
