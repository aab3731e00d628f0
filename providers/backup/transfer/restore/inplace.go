package restore

import (
	"context"

	"github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/providers/backup/transfer/decide"
	"github.com/steading-dev/steading/providers/backup/transfer/loadbundle"
	"github.com/steading-dev/steading/providers/backup/transfer/overwrite"
	"github.com/steading-dev/steading/providers/backup/transfer/reconciliation"
)

// inPlace holds the state of a restore that replaces data stores of an existing environment.
type inPlace struct {
	*reconciliation.Run
	owner *v1alpha1.TenantRestore
}

// step runs the next step of the restore.
func (r inPlace) step(ctx context.Context) error {
	status := &r.owner.Status
	door := &overwrite.Restorer{Run: r.Run, From: r.owner.Spec.From, InPlace: true, Safety: status.Safety, SafetyExport: status.SafetyExport}
	door.Scope = loadbundle.Scope{Component: r.owner.Spec.Component, Service: r.owner.Spec.Service}
	door.Refresh = r.owner.Spec.Refresh
	defer func() { status.Safety, status.SafetyExport = door.Safety, door.SafetyExport }()
	switch decide.Restore(status.Progress, r.TaskObject()) {
	case decide.Accept:
		if door.Refresh {
			return r.acceptRefresh(ctx)
		}
		return r.accept(ctx)
	case decide.Begin:
		return door.Begin(ctx)
	case decide.List:
		r.Task.AwaitInventory()
		return nil
	default:
		return door.Step(ctx)
	}
}

func (r inPlace) accept(ctx context.Context) error {
	from, err := loadbundle.Find(ctx, r.Run, r.owner.Spec.From, selector(r.owner.Spec, r.Claim.Spec), loadbundle.ReadFirst)
	if from == nil {
		return err
	}
	if err := checkAccess(ctx, r.Run, from.Manifest); err != nil {
		return err
	}
	if service := r.owner.Spec.Service; service != "" {
		noteSharedVolumes(r.Status, r.Claim.Spec, service, from.Wanted)
	}
	return loadbundle.Accept(ctx, r.Run, from)
}
