package loadbundle

import (
	"context"
	"slices"

	"github.com/steading-dev/steading/agent/service"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/refresh"
	"github.com/steading-dev/steading/providers/backup/transfer/secrets"
)

// isOwn reports whether a bundle is a backup of an environment with this environment's name.
func (l Loader) isOwn(m bundle.Manifest) bool {
	return m.Tenant == l.Tenant() && m.Environment == l.Claim.Name
}

// prepareRefresh compares the generated secrets and then reads the whole bundle, and reports whether both have succeeded. The comparison
// comes first, because the reading may take minutes. Both precede the Task's first job.
func (l Loader) prepareRefresh(ctx context.Context, b *bundle.Bundle) (bool, error) {
	if !l.Refresh || l.Task.Want().Step != nil || decide.Touched(l.Status.Stores) {
		return true, nil
	}
	if err := secrets.CheckGenerated(ctx, l.Run, b); err != nil {
		return false, err
	}
	return Verify(ctx, l.Run, b.ID)
}

// noteKeptData records the data in the restore's scope that a refresh does not replace. A refresh from a safety copy omits nothing, because
// it only undoes another refresh.
func (l Loader) noteKeptData(m bundle.Manifest) error {
	saved, err := SpecOf(m)
	if err != nil || !l.Refresh || m.IsSafetyCopy() && l.isOwn(m) {
		return err
	}
	for _, kept := range refresh.KeptData(l.Claim.Spec, l.Inventory().ImageVolumes, l.Status.Stores) {
		inBackup := slices.ContainsFunc(saved.Containers(), func(c steading.Container) bool { return c.Name == kept.Service })
		if inBackup && l.includesService(kept.Service) {
			l.omit(runtimev1.Omission{
				Name: datagaps.DataOf(kept.Service, kept.Path), Reason: datagaps.KeptOnHome, Receiver: kept.Service,
				Message: "it is on the home or in the synced directory, which a refresh keeps. Mount a volume there in both environments",
			})
		}
	}
	return nil
}

// keepsHooks rejects another environment's data if an afterRestore hook of an unfinished refresh was removed from the claim. That hook may
// be responsible for masking the data.
func (l Loader) keepsHooks(m bundle.Manifest) error {
	earlier := l.Inventory().UnfinishedRestore
	if !earlier.KeepsStopped() || l.isOwn(m) {
		return nil
	}
	for _, name := range earlier.Refresh.Hooks {
		if len(l.Task.Want().DeclaredHooks[name].AfterRestore) == 0 {
			return failure.New(steading.ReasonHookFailed,
				`hook afterRestore of %s was removed from the claim before it succeeded: add the hook again, with the command ["true"] if there is nothing to run`, name)
		}
	}
	return nil
}

// resetOneOffs deletes the records of the one-off services that depend on the refreshed data, so that they run at their next start. It
// reports whether all records are deleted. It follows the step Load, during which a one-off service may run as a server's dependency.
func (l Loader) resetOneOffs(ctx context.Context) (bool, error) {
	home := l.Inventory().Find(refresh.Home)
	if !l.Refresh || home == nil || slices.ContainsFunc(l.checks(), func(c decide.StoreCheck) bool { return l.Task.Ordered(checking(c)) }) {
		return true, nil
	}
	var jobs []reconciliation.Job
	for _, name := range refresh.OneOffs(l.Runtime.Spec.ForProvider.Workspace.Containers(), l.Status.Stores, l.ImageVolumes()) {
		jobs = append(jobs, reconciliation.Job{
			Action: mover.Empty, Store: home, Folder: service.KeptFolder(name, service.OnceFolder), Doing: "resetting the one-off service " + name,
		})
	}
	for _, job := range l.Task.Remaining(jobs) {
		l.pauseFor(*home)
		if report, err := l.Task.Take(ctx, job); !report.Done {
			return false, err
		}
	}
	return true, nil
}
