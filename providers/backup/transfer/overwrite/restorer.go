// Package overwrite is the only code path through which a bundle replaces the data of whole stores. It creates a safety copy of that data
// first.
package overwrite

import (
	"cmp"
	"context"
	"fmt"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/bundle"
	"github.com/steading-dev/steading/providers/backup/mover"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/failure"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
	"github.com/steading-dev/steading/providers/backup/transfer/writebundle"
)

// A Restorer runs the safety copy and then the restore, for a restore in place or a clone, during one reconcile.
type Restorer struct {
	*reconciliation.Run
	// From holds the restore options that the owner has set.
	From steading.BackupSource
	// InPlace is false for a clone.
	InPlace bool
	// Refresh is true for a restore in place with spec.refresh.
	Refresh bool
	Scope   loadbundle.Scope
	// Safety is the progress of this attempt's safety copy, and SafetyExport names the export that undoes the restore. The caller stores
	// both in its status.
	Safety       *v1alpha1.EnvironmentExport
	SafetyExport string
}

// Begin starts an attempt. Each attempt creates its own safety copy, because the environment has run since the previous attempt. Once any
// data has been changed, SafetyExport continues to name the last safety copy from before that change.
func (d *Restorer) Begin(ctx context.Context) error {
	d.Safety = nil
	if !decide.Touched(d.Status.Stores) {
		d.SafetyExport = ""
	}
	return d.loader().Begin(ctx)
}

// Step runs the next step of [decide.Overwrite].
func (d *Restorer) Step(ctx context.Context) error {
	loader := d.loader()
	if err := loader.Sort(ctx); err != nil {
		return err
	}
	d.noteSafetyCopy()
	d.Task.Extent = d.extent()
	atRisk := d.atRisk()
	loader.Saved = atRisk.Stores
	atRisk, err := d.withoutUnmasked(atRisk)
	if err != nil {
		return err
	}
	saves := len(atRisk.Stores) > 0 && !d.From.SkipSafetyCopy
	if d.Safety != nil {
		loader.Saved = d.Safety.Stores
	}
	switch decide.Overwriting(d.Status.Stores, d.TaskObject(), saves, d.Safety) {
	case decide.Prepare:
		err := loader.Prepare(ctx, saves)
		if saves && failure.Reason(err) == mover.StoreRefused {
			return offerToSkip(err)
		}
		return err
	case decide.Plan:
		d.Safety = &v1alpha1.EnvironmentExport{Name: d.Claim.Name, UID: d.Claim.UID}
		d.writer().Plan(ctx, d.safetyName(), atRisk)
		return nil
	case decide.Copy:
		return d.save(ctx)
	case decide.Verify:
		return d.verify(ctx)
	case decide.Load:
		return d.load(ctx, loader)
	case decide.Check:
		return loader.Check(ctx)
	default:
		return loader.Hooks(ctx)
	}
}

func (d *Restorer) loader() loadbundle.Loader {
	return loadbundle.Loader{
		Run: d.Run, InPlace: d.InPlace, Refresh: d.Refresh, Scope: d.Scope,
		ExternalBuckets: d.From.RestoreExternalBuckets, NoSafetyCopy: d.From.SkipSafetyCopy,
	}
}

// Inventory returns the Task's inventory as the restore uses it.
func (d *Restorer) Inventory() decide.Inventory { return d.loader().Inventory() }

// atRisk returns the data stores that the safety copy must contain.
func (d *Restorer) atRisk() decide.Dump {
	if d.InPlace {
		return decide.SafetyDump(d.affected(), d.Status.Stores)
	}
	return decide.BucketsDump(d.Inventory(), d.Status.Stores)
}

func (d *Restorer) writer() writebundle.Writer {
	return writebundle.Writer{Run: d.Run, Export: d.Safety, Mode: writebundle.Safety, Annotations: map[string]string{bundle.SafetyAnnotation: d.Owner.GetName()}}
}

func (d *Restorer) safetyName() string {
	name := names.SafetyExport(d.Owner.GetName(), string(d.Owner.GetUID()))
	if d.Status.Attempts > 1 {
		return fmt.Sprint(name, "-", d.Status.Attempts)
	}
	return name
}

func (d *Restorer) save(ctx context.Context) error {
	d.Task.Close(decide.ServersForDump(d.Inventory(), d.Safety.Progress))
	err := d.writer().Next(ctx)
	if reason := failure.Reason(err); reason == mover.StoreRefused || reason == mover.TooLarge || failure.OfServer(err) {
		return offerToSkip(err)
	}
	return err
}

// verify reads the safety copy back. It accepts a copy with a defect, because a lost volume has no data to save, and a restore is how that
// volume is recovered.
func (d *Restorer) verify(ctx context.Context) error {
	err := d.writer().Verify(ctx)
	if failure.Reason(err) == mover.StoreRefused {
		return offerToSkip(err)
	}
	if err != nil || !d.Safety.Sealed() {
		return err
	}
	d.SafetyExport = cmp.Or(d.SafetyExport, d.safetyName())
	return nil
}

// noteSafetyCopy adds a note to the status if the safety copy is incomplete, or is that of an earlier attempt. For a restore into a new
// environment, it also adds a note with the safety copy's name, because owners cannot read the Origin that records it.
func (d *Restorer) noteSafetyCopy() {
	switch {
	case d.SafetyExport != "" && d.SafetyExport != d.safetyName(): // An interrupted attempt has changed the data that this attempt has saved.
		d.Status.Note("the restore was interrupted and started over; the data from before it is in the safety copy %s", d.SafetyExport)
	case d.Safety != nil && d.Safety.Defect != nil:
		d.Status.Note("the safety copy is incomplete, since %s", d.Safety.Defect.Message)
	}
	if !d.InPlace && d.SafetyExport != "" {
		d.Status.Note("the objects of external buckets were backed up first; to restore them: kubectl steading restore %s/%s --from %s --restore-external-buckets",
			d.Tenant(), d.Claim.Name, d.SafetyExport)
	}
}

func offerToSkip(err error) error {
	return failure.New(failure.Reason(err), "cannot make the safety copy: %v; to restore without one, pass --skip-safety-copy (from.skipSafetyCopy)", err)
}
