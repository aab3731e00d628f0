package restore

import (
	"cmp"
	"context"
	"fmt"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/providers/backup/catalog"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/dump"
	"github.com/steading-dev/steading/providers/backup/transfer/load"
	"github.com/steading-dev/steading/providers/backup/transfer/run"
)

// inPlace replaces stores of an environment, after a safety copy.
type inPlace struct {
	*run.Run
	owner *v1alpha1.TenantRestore
}

// step takes the next step.
func (r inPlace) step(ctx context.Context) error {
	loader := r.loader()
	if r.Task != nil && r.Task.Seen().Inventory != nil {
		if err := loader.Sort(); err != nil {
			return err
		}
	}
	switch decide.Restore(r.owner.Status, r.TaskObject()) {
	case decide.Accept:
		return r.accept(ctx)
	case decide.Begin:
		r.forgetSafety()
		return loader.Begin(ctx)
	case decide.List:
		r.Task.AwaitInventory()
		return nil
	case decide.Prepare:
		return loader.Prepare(ctx)
	case decide.Plan:
		r.owner.Status.Safety = &v1alpha1.EnvironmentExport{Name: r.Claim.Name, UID: r.Claim.UID}
		r.safety().Plan(ctx, r.safetyName(), decide.SafetyDump(r.Inventory(), r.Status.Stores))
		return nil
	case decide.Copy:
		r.Task.Close(decide.ServersForDump(r.Inventory(), r.owner.Status.Safety.Progress))
		return r.safety().Next(ctx)
	case decide.Verify:
		return r.verifySafety(ctx)
	case decide.Load:
		return loader.Load(ctx)
	case decide.Check:
		return loader.Check(ctx)
	default:
		return loader.Hooks(ctx)
	}
}

func (r inPlace) loader() load.Loader {
	l := load.Loader{Run: r.Run, InPlace: true, ExternalBuckets: r.owner.Spec.From.RestoreExternalBuckets}
	if safety := r.owner.Status.Safety; safety != nil {
		l.Saved = safety.Stores
	}
	return l
}

func (r inPlace) accept(ctx context.Context) error {
	from, err := load.Find(ctx, r.Run, r.owner.Spec.From, selector(r.owner.Spec))
	if from == nil {
		return err
	}
	if service := r.owner.Spec.Service; service != "" {
		noteSharedVolumes(r.Status, r.Claim.Spec, service, from.Wanted)
	}
	return load.Accept(ctx, r.Run, from)
}

// forgetSafety lets each attempt make its own safety copy, since the environment has run in between. The status goes on naming the
// last one from before any data was changed.
func (r inPlace) forgetSafety() {
	status := &r.owner.Status
	status.Safety = nil
	if !decide.Touched(status.Stores) {
		status.SafetyExport = ""
	}
}

func (r inPlace) safety() dump.Writer {
	return dump.Writer{
		Run: r.Run, Export: r.owner.Status.Safety, Mode: dump.Safety,
		Annotations: map[string]string{catalog.SafetyAnnotation: r.owner.Name},
	}
}

func (r inPlace) safetyName() string {
	name := names.SafetyExport(r.owner.Name, string(r.owner.UID))
	if r.Status.Attempts > 1 {
		return fmt.Sprint(name, "-", r.Status.Attempts)
	}
	return name
}

func (r inPlace) verifySafety(ctx context.Context) error {
	status := &r.owner.Status
	if err := r.safety().Verify(ctx); err != nil || status.Safety.Phase != v1alpha1.Complete {
		return err
	}
	status.SafetyExport = cmp.Or(status.SafetyExport, r.safetyName())
	return nil
}
