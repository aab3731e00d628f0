// Package loadbundle restores an environment's stores from a bundle, for a restore in place or for a clone.
package loadbundle

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// A Loader implements the steps that follow [Accept]. Only package overwrite may run them, because it creates the safety copy first.
type Loader struct {
	*reconciliation.Run
	// InPlace is true if the environment has data and Secrets of its own, which are replaced.
	InPlace bool
	// Refresh is true if the restore in place follows the rules of package refresh.
	Refresh bool
	Scope   Scope
	// ExternalBuckets is true if the buckets outside the environment are restored too.
	ExternalBuckets bool
	// Saved holds the stores of the safety copy. Only volumes in Saved are ever emptied.
	Saved []v1alpha1.StoreProgress
	// NoSafetyCopy is true if the owner skips the safety copy. Saved then holds the stores that the copy would have contained.
	NoSafetyCopy bool
}

// A Scope names the component or the service that the user has chosen. The zero value is the whole bundle.
type Scope struct{ Component, Service string }

// Begin starts an attempt. It marks each data store that an earlier attempt has touched as being copied, because that store may hold
// partial data.
func (l Loader) Begin(ctx context.Context) error {
	var expected []runtimev1.StoreReference
	for i := range l.Status.Stores {
		s := &l.Status.Stores[i]
		expected = append(expected, s.StoreReference)
		if s.State != v1alpha1.StoreWaiting {
			s.State = v1alpha1.StoreCopying
		}
		s.Damage = ""
		s.Emptied = false
		s.Errors = ""
	}
	l.forgetFailedChecks()
	retained, err := l.retainedVolumes(ctx)
	if err != nil {
		return err
	}
	return l.BeginAttempt(ctx, l.ForTask(expected, nil), retained...)
}

// Sort orders the stores, and omits those that the environment does not have. It must be called before each of the later steps.
func (l Loader) Sort(ctx context.Context) error {
	receivers, err := l.skipUnneeded(ctx)
	if err != nil {
		return err
	}
	if err := l.keepsApplicationsWhole(); err != nil {
		return err
	}
	sorted, omitted := decide.LoadOrder(l.Inventory(), l.Status.Stores)
	for i := range omitted {
		omitted[i].Receiver = receivers[omitted[i].Name]
	}
	var outside []runtimev1.Omission
	if !l.ExternalBuckets || l.rehearsal() {
		sorted, outside = decide.WithoutExternalBuckets(l.Inventory(), sorted)
	}
	for _, o := range outside {
		if l.rehearsal() { // Only add a note: an omission would fail the rehearsal.
			l.Status.Note("%s is outside the environment, and is not rehearsed", o.Name)
		} else {
			omitted = append(omitted, o)
		}
	}
	l.Status.Stores = sorted
	l.Status.NotIncluded = append(l.Status.NotIncluded, omitted...)
	switch {
	case len(sorted) > 0:
		return nil
	case len(outside) > 0:
		return failure.New(failure.ClaimDiffers, "there is nothing to restore except %s: %s", outside[0].Name, outside[0].Message)
	default:
		return failure.New(failure.ClaimDiffers, "the environment has none of the bundle's stores")
	}
}

// keepsApplicationsWhole rejects a restore that would replace only some of an application's data, such as its database but not its files.
// A clone has no data to lose.
func (l Loader) keepsApplicationsWhole() error {
	s := decide.SplitApplication(l.Inventory(), l.Status.Stores)
	if s == nil || !l.InPlace || l.Scope != (Scope{}) || decide.Touched(l.Status.Stores) {
		return nil
	}
	return failure.New(failure.ClaimDiffers, "the backup has %s, but the environment does not, so the restored data would not match the rest. "+
		"Add the volume or store to the claim again, or restore only what the environment has with --component %s (spec.component)", s.Describe(), s.Component)
}

// ownsBuckets returns an error if a copy of an environment would use the same external S3 objects as its source. For a restore in place, it
// does so only if that bucket is being restored, because the environment already uses those objects.
func (l Loader) ownsBuckets(m bundle.Manifest) error {
	s := decide.SharedBucket(l.Inventory(), m.ExternalBuckets)
	if s == nil || l.isOwn(m) || l.rehearsal() || l.InPlace && !decide.Includes(l.Status.Stores, s.StoreReference) {
		return nil
	}
	return failure.New(failure.SharedBucket, "%s points to %s, which environment %s uses too, so the two environments would change the same objects. "+
		"Give the app and the store a bucket or prefix of their own, such as {environment}", s.Describe(), datastores.Store(s.Declaration).Location(), m.Environment)
}

// Prepare checks that a pod can reach the bucket, that each server's image can restore its dump, and that each volume has room. If a safety
// copy follows, the pod must also be able to write to the bucket.
func (l Loader) Prepare(ctx context.Context, writes bool) error {
	in := l.Inventory()
	b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
	if err != nil {
		return err
	}
	if err := cmp.Or(l.ownsBuckets(b.Manifest), l.hooksFit(), l.keepsHooks(b.Manifest)); err != nil {
		return err
	}
	if err := cmp.Or(l.skipUnchangedHome(b.Manifest), l.noteBoundVolumes(b.Manifest), l.noteMissingData(b.Manifest), l.noteKeptData(b.Manifest)); err != nil {
		return err
	}
	if passed, err := l.prepareRefresh(ctx, b); !passed {
		return err
	}
	noteAddress(l.Status.Progress, b.URL, in.URL)
	var jobs []reconciliation.Job
	// A clone that only reads the bucket skips this test. Its first download tests the bucket, and a failure there causes no downtime.
	if l.InPlace || writes {
		jobs = append(jobs, l.TryBucket(ctx, writes))
	}
	for _, s := range l.Status.Stores {
		// Run the Fit job for a broken server too, because the job verifies that the server's image and environment variables are
		// available.
		if found := in.Find(s.StoreReference); found.Host != "" && (datastores.TraitsOf(s.Kind).Inspected || found.Broken != "") {
			jobs = append(jobs, l.fetching(ctx, mover.Fit, found, "inspecting the dump of "+s.Describe()))
		}
	}
	if passed, err := l.runPreparation(ctx, jobs); !passed {
		return err
	}
	if !l.InPlace {
		return nil
	}
	return secrets.HandToTask(ctx, l.Run, b)
}

// Load runs the next restore step, either for all volumes of the runtime and the services, or for one data store. It never waits for a
// damaged server, but restarts that server on empty volumes.
func (l Loader) Load(ctx context.Context) error {
	if together := decide.LoadedTogether(l.Status.Stores); slices.ContainsFunc(together, isUnfinished) {
		return l.loadTogether(ctx, together)
	}
	s := decide.NextStore(l.Status.Stores)
	if s == nil { // Sort has omitted the last store.
		return nil
	}
	if s.State == v1alpha1.StoreWaiting {
		s.State = v1alpha1.StoreCopying // Return, so that this state is persisted before any data changes.
		return nil
	}
	l.Task.Want().RestoreSecrets = l.InPlace
	switch found := l.Inventory().Find(s.StoreReference); {
	case l.startAfresh(s, found.Broken):
		return nil
	case s.Damage != "" && !s.Emptied:
		return l.emptyVolumes(ctx, *found)
	default:
		return l.restore(ctx, s, found, false)
	}
}

// restoring returns the description of the job that restores a store.
func (l Loader) restoring(s *v1alpha1.StoreProgress) string {
	switch {
	case l.refreshesHome(s.StoreReference):
		return "restoring the VOLUMEs of the services' images"
	case s.Emptied:
		return "restoring " + s.Describe() + " afresh"
	default:
		return "restoring " + s.Describe()
	}
}

func (l Loader) restore(ctx context.Context, s *v1alpha1.StoreProgress, found *runtimev1.FoundStore, beside bool) error {
	doing := l.restoring(s)
	job := l.fetching(ctx, mover.Restore, found, doing)
	job.Beside = beside
	job.Total = s.WholeDataSize
	if s.Kind == datastores.Volume && !l.refreshesHome(s.StoreReference) {
		job.Needs = leastNeeded(*s)
	}
	l.pauseFor(*found)
	report, err := l.Task.Take(ctx, job)
	s.DataSize = report.DataSize
	refused := report.Reason != "" || failure.Reason(err) == steading.ReasonServerBroken
	switch {
	case report.Done:
		s.State = v1alpha1.StoreCopied
		if report.Message != "" {
			l.Status.Note("%s: %s", s.Describe(), report.Message)
		}
		if report.OwnersLost {
			l.Status.Note("%s does not allow changing file owners (as on EFS, or NFS with root squash), so the restored files have the owner that the volume assigned", s.Describe())
		}
	case report.Reason == mover.DoesNotFit && !report.Changed && l.omitForeignDump(ctx, s.StoreReference):
		return nil
	case err != nil && report.Incomplete: // Restore the other stores first. Check reports the errors.
		s.State = v1alpha1.StoreCopied
		s.Errors = report.Message
		return nil
	case err != nil && report.Damaged && l.startAfresh(s, strings.TrimPrefix(err.Error(), doing+": ")):
		return nil
	case err != nil && refused && !report.Changed && !s.Emptied && l.Status.Attempts == 1:
		s.State = v1alpha1.StoreWaiting // The store's data is unchanged.
	}
	return l.withSizeAdvice(err, *s, report)
}

func (l Loader) pauseFor(next runtimev1.FoundStore) {
	l.Task.Close(decide.ServersForLoad(l.Inventory(), next, l.Saved, l.Status.Stores))
}

// fetching returns a job that reads a store's artifact.
func (l Loader) fetching(ctx context.Context, action mover.Action, store *runtimev1.FoundStore, doing string) reconciliation.Job {
	return reconciliation.Job{Action: action, Store: store, Doing: doing, Sign: func(o *mover.Order, _ map[string][]byte) error {
		b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
		if err != nil {
			return err
		}
		if l.refreshesHome(store.StoreReference) {
			o.Folders, err = l.refreshedFolders(b.Manifest)
			if len(o.Folders) == 0 { // An order without directories would replace the whole home.
				return cmp.Or(err, failure.New(failure.ClaimDiffers, "the environment's services have changed during the refresh: run it again"))
			}
		}
		source, err := l.sourceOf(b.Manifest, store.StoreReference)
		if synced, mounts := seedMounts(b.Manifest, l.Claim.Spec); l.isCopy() && source == decide.MountsStore && len(mounts) > 0 {
			source, o.SeedMounts = synced, mounts
		}
		for _, a := range b.Artifacts {
			if catalog.StoreOf(a) == source && err == nil {
				return Download(ctx, l.Run, b, a, o)
			}
		}
		return err // An order without a download fails validation.
	}}
}

// sourceOf returns the store of the bundle that is loaded into a store of the environment.
func (l Loader) sourceOf(m bundle.Manifest, store runtimev1.StoreReference) (runtimev1.StoreReference, error) {
	targets, err := TargetsOf(m, l.Claim.Spec)
	return targets.Source(store), err
}

// omitForeignDump continues the restore without a dump that the server has rejected before it changed any data, if another product wrote
// that dump. It reports whether it has done so. The restore of nothing but that dump fails instead.
func (l Loader) omitForeignDump(ctx context.Context, store runtimev1.StoreReference) bool {
	b, err := l.Catalog.Bundle(ctx, l.Status.Bundle)
	if err != nil || len(l.Status.Stores) == 1 {
		return false
	}
	source, err := l.sourceOf(b.Manifest, store)
	if err != nil || source.Kind == store.Kind {
		return false
	}
	o := runtimev1.Omission{
		Name: store.Describe(), Reason: datagaps.DumpDoesNotFit, Receiver: datagaps.OwnerOf(l.Claim.Spec, store),
		Message: "the server cannot read the format of the " + source.Kind + " dump, so its keys are unchanged. Use the image that the backup had",
	}
	if l.isCopy() && decide.WithoutVolume(*l.Inventory().Find(store)) {
		o.Reason = datagaps.NotNeeded
	}
	l.skip(store)
	l.omit(o)
	return true
}

// Download sets the presigned URLs and file keys of an artifact and its base in a mover's order.
func Download(ctx context.Context, r *reconciliation.Run, b *bundle.Bundle, a bundle.Artifact, o *mover.Order) (err error) {
	o.Key = b.KeyOf(a)
	o.Download, err = r.Link(ctx, b, a)
	if err == nil && a.Base != nil {
		o.Base, err = r.Link(ctx, b, *a.Base)
	}
	return err
}
