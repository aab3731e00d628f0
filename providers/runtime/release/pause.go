package release

import (
	"context"
	"fmt"
	"time"

	"github.com/crossplane/crossplane-runtime/v2/pkg/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	"github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/providers/internal/framework"
	"github.com/steading-dev/steading/providers/internal/precedence"
)

// paused reports whether a Task object has paused the environment. During a pause, the controller deploys nothing and ignores scaled-down
// workloads. The Task waits for the Release's status.atProvider.paused, which is set only after any running Helm operation has finished.
func (e *external) paused(ctx context.Context, mg *v1alpha1.Release) (bool, error) {
	t, err := e.blockingTask(ctx, mg)
	if err != nil {
		return false, err
	}
	if last := e.operations.of(keyOf(mg)); t == nil || last != nil && last.running {
		mg.Status.AtProvider.Paused = ""
		mg.Status.AtProvider.PausedBy = nil
		return false, nil
	}
	if deleted := t.DeletionTimestamp; deleted != nil && startsAfterRestore(mg) {
		if left := deleted.Add(quietChange).Sub(e.o.Clock.Now()); left > 0 {
			e.StaySilent()
			e.RequeueAfter(left)
			return true, nil
		}
	}
	if mg.Status.AtProvider.Paused == "" {
		err = e.reportRevision(ctx, mg)
	} else {
		err = e.adoptRecords(ctx, mg) // The provider may have been upgraded during the pause, and a restore reads the records.
	}
	if err != nil && !errors.As(err, new(*framework.NotOursError)) {
		return false, err
	}
	p, since := t.Spec.ForProvider, t.Status.AtProvider.PausedAt
	mg.Status.AtProvider.PausedBy = new(p.HeldBy())
	if p.Hold == nil {
		mg.Status.AtProvider.Paused = "resuming after " + p.Purpose
		return true, nil
	}
	mg.Status.AtProvider.Paused = fmt.Sprintf("paused for %s, until %s at the latest; only databases may run",
		p.Purpose, since.Add(p.Hold.Limit.Duration).UTC().Format(time.RFC3339))
	return true, nil
}

// startsAfterRestore reports whether the runtime's Release is about to start a clone. The claim does not show a clone's pause, so the end
// of that pause need not be reported before the start has finished.
func startsAfterRestore(mg *v1alpha1.Release) bool {
	p, by := mg.Spec.ForProvider, mg.Status.AtProvider.PausedBy
	return by != nil && by.Kind == backupv1.OriginKind && p.Component == nil && p.Power == steading.PowerRunning && framework.Behind(mg)
}

// blockingTask returns the Task that the Release's deployments have to wait for, or nil.
func (e *external) blockingTask(ctx context.Context, mg *v1alpha1.Release) (*v1alpha1.Task, error) {
	id, t := mg.Spec.ForProvider.Identity, &v1alpha1.Task{}
	err := e.boundaries.Get(ctx, client.ObjectKey{Namespace: mg.Namespace, Name: names.Environment(id.Tenant, id.Environment)}, t)
	if err != nil || t.Spec.ForProvider.Identity != id || !precedence.BlocksDeployments(t) {
		return nil, errors.Wrap(client.IgnoreNotFound(err), "cannot read the environment's Task")
	}
	return t, nil
}

// reportRevision sets the revision at which the Release pauses. The Task compares it with its inventory, and the status may not show a
// recent deployment yet.
func (e *external) reportRevision(ctx context.Context, mg *v1alpha1.Release) error {
	history, err := e.readHistory(ctx, mg)
	if err != nil {
		return err
	}
	last := history.Last()
	if last == nil || last.Revision == mg.Status.AtProvider.Revision {
		return nil
	}
	if err := e.reportRepositories(ctx, mg, observation{history: history}); err != nil {
		return err
	}
	e.reportRecord(&mg.Status.AtProvider, *last)
	return nil
}

// pauseChanged selects the events at which a pause begins or ends.
func pauseChanged() predicate.Predicate {
	return predicate.Or(framework.Gone(), framework.Changed(func(before, now *v1alpha1.Task) bool {
		return precedence.BlocksDeployments(before) != precedence.BlocksDeployments(now)
	}))
}
