package transfer

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/internal/stores"
)

// prepare reports whether all that an export can find out before its pause is known: that a pod can write to the bucket, and which
// servers can be dumped. It comes before the export is planned.
func (r *run) prepare(ctx context.Context) (bool, error) {
	if r.task.Spec.ForProvider.Prepared {
		return true, nil
	}
	steps := []step{r.tryBucket(ctx, true)}
	for _, f := range r.task.Status.AtProvider.Inventory.Stores {
		switch {
		case f.Host == "" || r.stopped():
		case f.Broken != "":
			r.leaveOut(f, f.Broken)
		case f.Kind != stores.Command: // Its own commands have no login to try.
			steps = append(steps, step{action: mover.Ask, store: &f, doing: "asking " + f.Describe()})
		}
	}
	return r.takeAhead(ctx, steps, func(s step, err error) bool { return r.leaveOut(*s.store, err.Error()) })
}

// prepareLoad reports whether a pod reaches the bucket, and each component's image can restore its dump.
func (r *run) prepareLoad(ctx context.Context) (bool, error) {
	if r.task.Spec.ForProvider.Prepared {
		return true, nil
	}
	steps := []step{r.tryBucket(ctx, r.kind == v1alpha1.TenantRestoreKind)}
	for _, s := range r.Stores {
		// For a broken server this also shows that its image and its variables can be had.
		if f := r.found(s.StoreReference); f.Host != "" && (stores.TraitsOf(s.Kind).Inspected || f.Broken != "") {
			steps = append(steps, step{action: mover.Fit, store: f, doing: "inspecting the dump of " + s.Describe(), prepare: r.fetching(ctx, s.StoreReference)})
		}
	}
	if passed, err := r.takeAhead(ctx, steps, nil); !passed {
		return false, err
	}
	b, err := r.catalog.Bundle(ctx, r.Bundle)
	if err == nil {
		err = r.checkRoom(b.Artifacts)
	}
	if err == nil && r.kind == v1alpha1.TenantRestoreKind {
		err = r.handOverChartSecrets(ctx, b)
	}
	return err == nil, err
}

// takeAhead takes steps that need no pause, and resumes at the Task's current one. If excuse is given, it is told of each server
// that fails, and reports whether that is news, which has to reach the status before the next step is ordered.
func (r *run) takeAhead(ctx context.Context, steps []step, excuse func(step, error) bool) (bool, error) {
	for _, s := range steps[max(0, slices.IndexFunc(steps, r.ordered)):] {
		switch report, err := r.take(ctx, s); {
		case excuse != nil && s.store != nil && ofServer(err):
			if excuse(s, err) {
				return false, nil
			}
		case !report.Done:
			return false, err
		}
	}
	r.task.Spec.ForProvider.Prepared = true
	r.abortUploads(ctx, r.task, r.idOf(steps[0]))
	return true, nil
}

// tryBucket is the step that shows whether pods of the environment reach the bucket. A new environment only has to read from it.
func (r *run) tryBucket(ctx context.Context, writes bool) step {
	return step{
		action: mover.Reach, doing: "trying the bucket from context " + r.task.Spec.ForProvider.Context,
		prepare: func(o *mover.Order, _ map[string][]byte) (err error) {
			if writes {
				o.Upload, err = r.catalog.Bucket.BeginTrial(ctx, r.catalog.Tenant.Tenant, r.urlLife())
				return err
			}
			o.Download = &mover.Download{}
			o.Download.URL, err = r.catalog.Bucket.PresignGet(ctx, path.Join(r.catalog.Tenant.Tenant, "preflight"), r.urlLife())
			return err
		},
	}
}

// checkRoom refuses a volume that is too small for its files. Some storage classes let a volume hold more than its size, so one
// that is as large as it was always passes.
func (r *run) checkRoom(artifacts []bundle.Artifact) error {
	for _, a := range artifacts {
		f := r.found(catalog.StoreOf(a))
		size := cmp.Or(a.WholeDataSize, a.DataSize)
		if f != nil && r.restores(f.StoreReference) && a.Kind == stores.Volume && f.Capacity < a.Capacity && f.Capacity < size {
			return fail(reasonClaimDiffers, "%s has %s in the bundle, and its volume claim %s takes %s: enlarge it",
				f.Describe(), catalog.Size(size), f.VolumeClaim, catalog.Size(f.Capacity))
		}
	}
	return nil
}

// ofServer reports whether a step has failed by its store's server, and not by the bucket or the cluster.
func ofServer(err error) bool {
	reason := reasonOf(err)
	return reason == steading.ReasonServerBroken || reason == mover.LoginFailed || reason == mover.CommandFailed
}

// leaveOut notes that a store is not dumped, and reports whether that is news.
func (r *run) leaveOut(f runtimev1.FoundStore, why string) bool {
	if notDumped(r.NotIncluded, f) {
		return false
	}
	instead := "its volumes are copied as they are"
	if spared(f) || withoutVolume(f) {
		instead = "the bundle lacks its data"
	}
	r.NotIncluded = append(r.NotIncluded, runtimev1.Omission{
		Name: dumpOf(f), Reason: string(steading.ReasonServerBroken), Message: fmt.Sprintf("%s; %s", why, instead),
	})
	return true
}

func dumpOf(f runtimev1.FoundStore) string { return "dump of " + f.Describe() }

// notDumped reports whether a store's server has failed during this export.
func notDumped(omissions []runtimev1.Omission, f runtimev1.FoundStore) bool {
	return slices.ContainsFunc(omissions, func(o runtimev1.Omission) bool { return o.Name == dumpOf(f) })
}

// spared reports whether a server that cannot be dumped has to run on, because it would come back empty or sealed.
func spared(f runtimev1.FoundStore) bool {
	return f.Broken == "" && (withoutVolume(f) || stores.TraitsOf(f.Kind).StaysUp)
}

// copiedCold returns the components whose volumes are copied because a server of theirs has failed.
func (r *run) copiedCold(omissions []runtimev1.Omission) (components []string) {
	for _, f := range r.task.Status.AtProvider.Inventory.Stores {
		if notDumped(omissions, f) && !spared(f) {
			components = append(components, f.Component)
		}
	}
	return components
}

// sparedServers returns the workloads that are not dumped and must not be stopped either.
func (r *run) sparedServers() (workloads []string) {
	for _, f := range r.task.Status.AtProvider.Inventory.Stores {
		if notDumped(r.NotIncluded, f) && spared(f) {
			workloads = append(workloads, f.Workload)
		}
	}
	return workloads
}

// withoutFailedDump turns a dump that has failed into a further attempt without it, so that the rest of the environment is saved.
func (r *run) withoutFailedDump(err error) error {
	if !ofServer(err) || r.taken == nil || r.Attempts >= maxAttempts {
		return err
	}
	if r.taken.Host == "" || !r.leaveOut(*r.taken, err.Error()) {
		return err
	}
	return fail(runtimev1.ReasonInterrupted, "%v", err)
}
