package restore

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// A pathRestore restores one file or folder. It creates no safety copy, and stops a volume's users only if the volume cannot be used
// while they run.
type pathRestore struct {
	*reconciliation.Run
	spec v1alpha1.TenantRestoreSpec
}

// step runs the next step of the restore.
func (r pathRestore) step(ctx context.Context) error {
	switch decide.Path(*r.Status.Progress, r.TaskObject()) {
	case decide.Accept:
		return r.accept(ctx)
	case decide.Begin:
		return r.BeginAttempt(ctx, nil)
	case decide.List:
		r.Task.AwaitInventory()
		return nil
	default:
		return r.load(ctx)
	}
}

func (r pathRestore) accept(ctx context.Context) error {
	found, err := r.locate(ctx)
	if err != nil || found == nil {
		return err
	}
	if found.Mounted && !r.spec.Overwrite {
		return failure.New(v1alpha1.ReasonNoPath, "%s is a whole volume, so a copy cannot be restored next to it: specify a file or directory in the volume, or overwrite the volume", r.spec.Path)
	}
	// Pass Fits an artifact without size and chart: a single path needs neither room for the whole volume nor the same chart.
	m := found.Bundle.Manifest
	if err := loadbundle.Fits(m, []bundle.Artifact{{Component: found.Artifact.Component, Name: found.Artifact.Name}}, r.Claim.Spec); err != nil {
		return err
	}
	if err := checkAccess(ctx, r.Run, m); err != nil {
		return err
	}
	status := r.Status
	status.Phase = v1alpha1.Running
	status.Bundle = m.ID
	status.Message = "backup " + m.Export + " contains the path"
	status.Stores = []v1alpha1.StoreProgress{{StoreReference: catalog.StoreOf(found.Artifact), State: v1alpha1.StoreWaiting}}
	return nil
}

// locate searches the backups for the path in the background, and returns nil until the search has finished. Once the status names a
// bundle, only that bundle is read.
func (r pathRestore) locate(ctx context.Context) (*catalog.Location, error) {
	c, id, from := r.Catalog, r.Status.Bundle, r.spec.From
	from.Environment = cmp.Or(from.Environment, r.Claim.Name)
	return reconciliation.InBackground(ctx, r.Run, "path", "looking for the path in the backup", func(ctx context.Context) (*catalog.Location, error) {
		if id == "" {
			return c.Locate(ctx, from, r.spec.Selection, catalog.Itself)
		}
		return c.LocateIn(ctx, id, r.spec.Selection)
	})
}

func (r pathRestore) load(ctx context.Context) (err error) {
	in, s := r.Inventory(), &r.Status.Stores[0]
	volume := in.Find(s.StoreReference)
	switch {
	case volume == nil:
		return failure.New(failure.ClaimDiffers, "the environment has no %s", s.Describe())
	case !volume.Shared && !in.Stopped:
		r.Task.Extent = decide.Extent{Scope: &runtimev1.HoldScope{Stoppable: volume.Users}}
		r.Task.Close(decide.ServersForLoad(in, *volume, in.All(), r.Status.Stores))
	}
	r.Task.JobLimit = r.Catalog.Config.MaxRestore.Duration()
	var found *catalog.Location
	job := reconciliation.Job{
		Action: mover.Restore, Store: volume, Doing: fmt.Sprintf("restoring %.200s", r.spec.Path),
		Sign: func(o *mover.Order, _ map[string][]byte) error {
			o.Only = &mover.Only{Path: found.Path, Overwrite: r.spec.Overwrite}
			return loadbundle.Download(ctx, r.Run, found.Bundle, found.Artifact, o)
		},
	}
	if !r.Task.Ordered(job) {
		found, err = r.locate(ctx)
		if err != nil || found == nil {
			return err
		}
	}
	report, err := r.Task.Take(ctx, job)
	if !report.Done {
		return err
	}
	s.State = v1alpha1.StoreCopied
	r.Status.Finish(v1alpha1.Complete, steading.ReasonRestored, r.result(ctx, report))
	return nil
}

func (r pathRestore) result(ctx context.Context, report mover.Report) string {
	export, _, _ := names.BundleOf(r.Status.Bundle)
	message := r.spec.Path + " was restored"
	if report.Suffix != "" {
		message = fmt.Sprintf("%s exists and is unchanged; the old version was restored as %s%s", r.spec.Path, strings.TrimRight(r.spec.Path, "/"), report.Suffix)
	}
	message += " from backup " + export + loadbundle.AsOf(ctx, r.Run)
	if report.OwnersLost {
		message += "; the volume does not allow changing file owners, so the restored files have the owner that the volume assigned"
	}
	return message
}
