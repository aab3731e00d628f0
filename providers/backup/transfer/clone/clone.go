package clone

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/seedbackup"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/overwrite"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
	"github.com/steading-dev/steading/providers/internal/datastores"
	"github.com/steading-dev/steading/providers/internal/framework"
)

// A clone holds the state of a restore into a new environment, during one reconcile.
type clone struct {
	*reconciliation.Run
	origin *v1alpha1.Origin
}

// step runs the next step of the restore.
func (c clone) step(ctx context.Context) error {
	if err := c.observe(ctx); err != nil {
		return err
	}
	status := &c.origin.Status
	door := &overwrite.Restorer{Run: c.Run, From: c.origin.Spec.ForProvider.From, Safety: status.Safety, SafetyExport: status.SafetyExport}
	defer func() { status.Safety, status.SafetyExport = door.Safety, door.SafetyExport }()
	switch decide.Clone(*c.Status.Progress, c.TaskObject(), c.mark()) {
	case decide.Accept:
		return c.accept(ctx)
	case decide.Begin:
		return c.begin(ctx, door)
	case decide.List:
		c.Task.AwaitInventory()
		return nil
	case decide.MarkHome:
		return c.markHome()
	default:
		return c.recordDamage(ctx, door.Step(ctx))
	}
}

// recordDamage delays the failure of a restore that has encountered a damaged file, until the provider has verified the bundle itself.
// Later clones then skip the bundle. A mover's report is not sufficient for that, because the environment's owners can forge it.
func (c clone) recordDamage(ctx context.Context, failed error) error {
	if string(failure.Reason(failed)) != mover.BundleDamaged {
		return failed
	}
	if intact, err := loadbundle.Verify(ctx, c.Run, c.Status.Bundle); !intact && err == nil {
		return nil
	}
	return failed
}

// observe reads the environment, the catalog, and the Task if there is one.
func (c clone) observe(ctx context.Context) error {
	if err := cmp.Or(c.ReadEnvironment(ctx, ""), c.ReadRehearsal(ctx), c.OpenCatalog(ctx)); err != nil {
		return err
	}
	c.Catalog.Key = c.origin.Spec.ForProvider.From.KeySecretRef
	if c.Status.Task == "" {
		return nil
	}
	return c.ReadTask(ctx)
}

// retryRefusal turns the rejection of a backup bundle into a retry instead of a final failure, because the Environment, the Tenant or the
// bucket may change.
func (c clone) retryRefusal(ctx context.Context, err error) error {
	reason := failure.Reason(err)
	if reason == "" || c.Status.Bundle != "" {
		return err
	}
	c.Status.Reason = steading.ReasonBundleRefused
	c.Status.Message = fmt.Sprintf("spec.from is refused (%s): %v", reason, err)
	if errors.Is(err, catalog.ErrNoBundle) {
		c.Status.Message = c.explainMissing(ctx, c.Status.Message)
	}
	c.Status.Again = time.Minute
	return nil
}

func (c clone) accept(ctx context.Context) error {
	verification := loadbundle.WhileLoading
	if c.Rehearsal || c.origin.Spec.ForProvider.From.RestoreExternalBuckets { // A rehearsal tests all files, and external buckets have data to lose.
		verification = loadbundle.ReadFirst
	}
	source := c.origin.Spec.ForProvider.From
	switch unfinished, err := c.Catalog.UnfinishedSeedBackups(ctx, source, c.Claim.Name); {
	case err != nil:
		return err
	case len(unfinished) > 0:
		c.Status.Wait(seedbackup.Waiting(&unfinished[0], source.Environment))
		return nil
	}
	seed, err := c.Catalog.ChooseSeed(ctx, source, c.Claim.Name)
	if err != nil {
		return err
	}
	source.Export = cmp.Or(seed.Export, source.Export)
	from, err := loadbundle.Find(ctx, c.Run, source, c.wanted, verification)
	if from == nil {
		return err
	}
	if err := secrets.RequireOmitted(ctx, c.Run, from.Manifest); err != nil {
		return err
	}
	if err := c.inheritAccess(ctx, from.Manifest); err != nil {
		return err
	}
	if err := secrets.HandToReleases(ctx, c.Run, from.Bundle, c.origin); err != nil {
		return err
	}
	from.AddSyncedMounts(c.Claim.Spec)
	if err := loadbundle.Accept(ctx, c.Run, from); err != nil {
		return err
	}
	if seed.Newer != "" {
		c.Status.Note("the newer backup %s was skipped, since no user requested it, and the seed sets spec.backup.files", seed.Newer)
	}
	c.Status.Message = restoring
	return nil
}

// wanted selects the artifacts of a copy. A copy without a synced directory, such as a preview, has the project's files in its images, so
// the backup's synced directory is not missing from it. Likewise, a copy that syncs its bind mounts does not need their volume.
func (c clone) wanted(m bundle.Manifest) ([]bundle.Artifact, error) {
	saved, err := loadbundle.SpecOf(m)
	wanted := slices.DeleteFunc(slices.Clone(m.Artifacts), func(a bundle.Artifact) bool { return refresh.SyncsInstead(c.Claim.Spec, catalog.StoreOf(a)) })
	synced := steading.SyncedVolume(saved.Volumes)
	if synced == nil || slices.ContainsFunc(c.Claim.Spec.Volumes, func(v steading.Volume) bool { return v.Name == synced.Name }) {
		return wanted, err
	}
	return slices.DeleteFunc(wanted, func(a bundle.Artifact) bool {
		return a.Component == names.RuntimeContainer && a.Kind == datastores.Volume && a.Name == names.PodVolume(synced.Name)
	}), nil
}

// begin starts the restore once the runtime and every component of the Environment are deployed.
func (c clone) begin(ctx context.Context, door *overwrite.Restorer) error {
	id, releases := c.origin.Spec.ForProvider.Identity, &runtimev1.ReleaseList{}
	err := c.Client.List(ctx, releases, client.InNamespace(names.SystemNamespace), client.MatchingLabels{names.LabelComposite: string(id.UID)})
	if err != nil {
		return errors.Wrap(err, "cannot list Releases")
	}
	unready := slices.ContainsFunc(releases.Items, func(r runtimev1.Release) bool { return !framework.IsReady(&r) })
	if unready || c.Runtime.Spec.ForProvider.Identity != id || len(releases.Items) != 1+len(c.Claim.Spec.Components) {
		c.Status.Wait(restoring)
		return nil
	}
	if err := c.checkChange(ctx); err != nil {
		return err
	}
	return door.Begin(ctx)
}

// mark returns the value that is recorded on the home's PersistentVolumeClaim while this Origin restores into it.
func (c clone) mark() string { return datastores.Unfinished + string(c.origin.UID) }

// markHome requests that the Task record [clone.mark] on the home's PersistentVolumeClaim. If the existing data is older than the Origin,
// it finishes without restoring anything instead.
func (c clone) markHome() error {
	seen := c.Task.Seen()
	adopted := c.Claim.Annotations[names.AnnotationAdoptFrom] != "" && seen.Inventory.HomeCreated.Before(&c.origin.CreationTimestamp)
	switch {
	case strings.HasPrefix(seen.RestoredFrom, datastores.Unfinished):
		// Fail instead of overwriting the data: the owner may have accepted the earlier, unfinished restore and continued working.
		c.origin.Status.Tried.Revision = "" // Disable retries: no change to the Environment can fix this.
		return failure.New(steading.ReasonRestoreFailed,
			"an earlier restore did not finish; deleting the claim erases the data that is now in the volumes")
	case !decide.Touched(c.Status.Stores) && (seen.RestoredFrom != "" || adopted):
		c.Status.Finish(v1alpha1.Complete, steading.ReasonDataKept, "the environment was adopted with its data, so nothing was restored")
	default:
		c.Task.Want().RestoredFrom = c.mark()
		c.Task.AwaitInventory() // Keep the message of the listing step.
	}
	return nil
}
