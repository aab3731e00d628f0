package export

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/writebundle"
	"github.com/steading-dev/steading/providers/internal/datastores"
)

// An export holds the state of one environment's export, during one reconcile.
type export struct {
	writebundle.Writer
	owner *v1alpha1.TenantExport
}

func newExport(p *reconciliation.Platform, owner *v1alpha1.TenantExport, e *v1alpha1.EnvironmentExport) export {
	r := p.Start(owner, v1alpha1.TenantExportKind, runtimev1.ClaimReference{Namespace: owner.Namespace, Name: e.Name}, &e.Progress)
	w := writebundle.Writer{Run: r, Export: e, Mode: writebundle.Full}
	if e.Attempts == 1 { // Only the first attempt is incremental. Later attempts copy everything during the pause.
		w.Mode = writebundle.Incremental
	}
	if keep := owner.Spec.KeepFor; keep != "" {
		w.Annotations = map[string]string{bundle.ExpiresAnnotation: r.Status.Now.Add(keep.Duration()).UTC().Format(time.RFC3339)}
	}
	if onlyForClone(owner) {
		w.Reread = reconciliation.UnverifiedBases
	}
	return export{Writer: w, owner: owner}
}

// onlyForClone reports whether an export provides the data of a clone. The backup of a move has the same annotation, but its source is
// deleted before the data is loaded.
func onlyForClone(owner *v1alpha1.TenantExport) bool {
	return owner.Annotations[v1alpha1.AnnotationForClone] != "" && owner.Annotations[names.AnnotationMove] == "" &&
		owner.Spec.Trigger == v1alpha1.TriggerRequest
}

// step runs the next step of the export.
func (x export) step(ctx context.Context) error {
	if err := x.observe(ctx); err != nil {
		return err
	}
	switch decide.Export(x.Export.Progress, x.TaskObject()) {
	case decide.Begin:
		return x.begin(ctx)
	case decide.List:
		x.Task.AwaitInventory()
		return nil
	case decide.Prepare:
		if x.checksOnly() {
			return x.check(ctx)
		}
		return x.prepare(ctx)
	case decide.Plan:
		return x.plan(ctx)
	case decide.Copy:
		scope, err := x.scope(ctx)
		if err != nil {
			return err
		}
		return copier{Writer: x.Writer, scope: scope}.step(ctx)
	case decide.Resume:
		return copier{Writer: x.Writer}.resume(ctx)
	default:
		return x.Verify(ctx)
	}
}

// observe reads the state that a running attempt needs.
func (x export) observe(ctx context.Context) error {
	if x.Export.Task == "" {
		return nil
	}
	if err := x.openCatalog(ctx); err != nil || !decide.ExportHolds(x.Export.Progress) {
		return err
	}
	if err := x.readEnvironment(ctx); err != nil {
		return err
	}
	err := x.ReadTask(ctx)
	if x.Task != nil && x.Task.Want().Hold == nil && ptr.Deref(x.Task.Want().Step, runtimev1.Step{}).Limit != nil && x.pauseMayHelp(err) {
		return x.RetryInFull(err) // The node of a volume that is in use may have no room for another pod.
	}
	return err
}

func (x export) openCatalog(ctx context.Context) error {
	if err := x.OpenCatalog(ctx); err != nil {
		return err
	}
	x.Catalog = x.Catalog.Current()
	x.Catalog.Encryption = x.owner.Spec.Encryption
	return nil
}

// readEnvironment reads the Environment, and adds back the components whose removal waits for this export. The bundle then contains the
// Secrets of those components, and an Environment spec that matches their data.
func (x export) readEnvironment(ctx context.Context) error {
	if err := x.ReadEnvironment(ctx, x.Export.UID); err != nil || x.owner.Spec.Trigger != v1alpha1.TriggerDeletion {
		return err
	}
	final := &v1alpha1.FinalExport{}
	err := x.Client.Get(ctx, x.Key(), final)
	for _, removed := range final.Spec.ForProvider.Components {
		if !slices.ContainsFunc(x.Claim.Spec.Components, func(c steading.Component) bool { return c.Name == removed.Name }) {
			x.Claim.Spec.Components = append(x.Claim.Spec.Components, removed)
		}
	}
	return errors.Wrap(client.IgnoreNotFound(err), "cannot read the FinalExport")
}

func (x export) begin(ctx context.Context) error {
	if err := x.readEnvironment(ctx); err != nil {
		return err
	}
	x.Export.UID = x.Claim.UID
	forgetAttempt(x.Export)
	if why := cmp.Or(x.CheckAccess(x.owner.Spec.Requester), x.CheckHasData()); why != nil {
		x.Status.Finish(v1alpha1.Skipped, failure.Reason(why), why.Error())
		return nil
	}
	if by, err := time.Parse(time.RFC3339, x.owner.Annotations[v1alpha1.AnnotationStartBy]); err == nil && x.Status.Now.After(by) {
		return failure.New(steading.ReasonWindowMissed, "the backup could not start by %s: %s",
			by.Format(time.RFC3339), cmp.Or(x.Status.Message, "provider-backup did not run"))
	}
	if queued, err := x.Queued(ctx, x.Client); queued || err != nil {
		return err
	}
	if err := x.openCatalog(ctx); err != nil {
		return err
	}
	if err := x.Catalog.Check(ctx); err != nil {
		x.Status.Reason = steading.ReasonNoDestination
		return err
	}
	return x.BeginAttempt(ctx, nil)
}

// runs reports whether the environment is not stopped, in which case a user may notice the pause.
func (x export) runs(ctx context.Context) bool {
	runtime := &runtimev1.Release{}
	return x.Client.Get(ctx, x.Key(), runtime) == nil && runtime.Spec.ForProvider.Power != steading.PowerStopped
}

// forgetAttempt clears the progress of an earlier attempt from the status, because the environment has run since then.
func forgetAttempt(e *v1alpha1.EnvironmentExport) {
	e.Bundle = ""
	e.Stores = nil
	e.DataAt = nil
	e.FrozenMilliseconds = 0
	e.Restarted = ""
	e.Notes = nil
}

// prepare checks whether a pod can write to the bucket, and which servers can be dumped.
func (x export) prepare(ctx context.Context) error {
	in := x.Inventory()
	if in.UnfinishedRestore.KeepsStopped() {
		return failure.New(steading.ReasonRestoreUnfinished,
			"a refresh did not finish, so the data may not be masked. For the remedies, run kubectl steading why %s/%s", x.Tenant(), x.Claim.Name)
	}
	var jobs []reconciliation.Job
	for _, s := range in.Stores {
		switch {
		case !s.Declaration.External() && (s.Host == "" || in.Stopped):
		case s.Broken != "":
			decide.LeaveOut(x.Status.Progress, s, s.Broken)
		case x.owner.Spec.Files && !s.Declaration.External() && decide.FilesSuffice(in, s): // The server will not be dumped.
		case s.Kind != datastores.Command: // Custom commands have no login to test.
			jobs = append(jobs, reconciliation.Job{Action: mover.Ask, Store: &s, Doing: "asking " + s.Describe()})
		}
	}
	planned, err := x.chooseStores(ctx)
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(planned.Stores, x.IsLiveHome) { // Otherwise, the home's mover tests the bucket, which saves the start of a pod.
		jobs = slices.Insert(jobs, 0, x.TryBucket(ctx, true))
	}
	_, err = x.Task.Prepare(ctx, jobs, func(s runtimev1.FoundStore, err error) bool {
		if failure.Reason(err) == mover.DumpInexact {
			return x.avoidInexactDump(s, err)
		}
		return decide.LeaveOut(x.Status.Progress, s, err.Error())
	})
	return err
}

// avoidInexactDump copies a server's files instead of a dump that would lose data. It reports whether the status has changed.
func (x export) avoidInexactDump(s runtimev1.FoundStore, cause error) bool {
	if !decide.FilesSuffice(x.Inventory(), s) {
		return x.Status.Note("%v, but the database cannot be copied as files", cause)
	}
	return decide.LeaveOutInexact(x.Status.Progress, s, cause.Error())
}

// chooseStores returns the stores to copy, given the failures so far.
func (x export) chooseStores(ctx context.Context) (decide.Dump, error) {
	scope, err := x.scope(ctx)
	return decide.ExportDump(x.Inventory(), x.Export.NotIncluded, x.owner.Spec.Files).WithoutUnmountable(x.Inventory(), scope), err
}

func (x export) plan(ctx context.Context) error {
	planned, err := x.chooseStores(ctx)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(planned.Stores, x.IsLiveHome) {
		planned.Stores = decide.ChooseWithHome(x.Inventory(), planned.Stores)
	}
	planned.NotIncluded = append(planned.NotIncluded, inMemory(x.Writer, planned.Stores).NotIncluded...)
	x.Plan(ctx, x.owner.Name, planned)
	return nil
}

// retryWithoutFailedDump turns a failed dump into another attempt without that dump, so that the rest of the environment is saved.
func (x export) retryWithoutFailedDump(err error) error {
	if !failure.OfServer(err) || x.Task == nil || x.Task.Taken == nil || x.Status.Attempts >= reconciliation.MaxAttempts {
		return err
	}
	if s := *x.Task.Taken; s.Host == "" && !s.Declaration.External() || !decide.LeaveOut(x.Status.Progress, s, err.Error()) {
		return err
	}
	return failure.Retry(err)
}

// retryAfterLock resumes the environment if a dump waits for a lock, because only a frozen process may be able to release it. The first
// retry dumps the server again, and later retries copy its files. They are not counted as attempts, so they also freeze the environment.
func (x export) retryAfterLock(err error) error {
	if failure.Reason(err) != mover.DatabaseLocked || x.Task == nil || x.Task.Taken == nil {
		return err
	}
	x.Export.LockTimeouts++
	if x.Export.LockTimeouts == 1 || decide.LeaveOutLocked(x.Inventory(), x.Status.Progress, *x.Task.Taken, err.Error()) {
		x.Status.Attempts--
	}
	return failure.Retry(err)
}
