package move

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/retry"

	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
)

var errChanged = errors.New("the environment was started or changed during the move")

// isStoppedByMove reports whether an unfinished move has stopped a claim. A start leaves the annotation behind.
func isStoppedByMove(e *steading.Environment) bool {
	return e.Spec.State == steading.StateStopped && move.RecordOf(e) != nil
}

// setState changes spec.state and the annotation of a move in one write, unless the claim has changed since it was read. A nil record
// removes the annotation.
func (r *run) setState(ctx context.Context, e *steading.Environment, state steading.EnvironmentState, record *move.Record) error {
	var annotation any
	if record != nil {
		annotation = record.String()
	}
	return r.Caller.Patch(ctx, client.RefOf(e), map[string]any{
		"metadata": map[string]any{"resourceVersion": e.ResourceVersion, "annotations": map[string]any{names.AnnotationMove: annotation}},
		"spec":     map[string]any{"state": state},
	})
}

// update calls write with the current version of a claim, and repeats that after a conflict.
func (r *run) update(ctx context.Context, e *steading.Environment, write func(now *steading.Environment) error) error {
	return retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		now, err := r.reread(ctx, e)
		if err != nil {
			return err
		}
		return write(now)
	})
}

// stop stops the claim that was checked, and returns it once none of its workloads runs.
func (r *run) stop(ctx context.Context, checked *steading.Environment) (*steading.Environment, error) {
	terminal.Say(r.Err, "Stopping "+r.name())
	generation := checked.Generation
	if checked.Spec.State != steading.StateStopped {
		generation++
	}
	err := r.update(ctx, checked, func(e *steading.Environment) error {
		if e.Generation != checked.Generation {
			return errChanged
		}
		return r.setState(ctx, e, steading.StateStopped, &move.Record{State: recordOf(e).State})
	})
	if err != nil {
		return nil, err
	}
	var e *steading.Environment
	_, err = traceprint.AwaitSince(ctx, r.began, r.Caller, checked, 0, r.Err, func(c *trace.Chain) bool {
		e, _ = c.Claim.(*steading.Environment)
		current := e.Status.ObservedGeneration >= generation
		return e.Generation > generation || current && (c.Reached(power.Change{State: steading.StateStopped}) || c.Failed() && e.Status.Power == steading.PowerStopped)
	})
	switch {
	case err != nil:
		return nil, err
	case e.UID != checked.UID || e.Generation != generation:
		return nil, errChanged
	case e.Status.Power != steading.PowerStopped, slices.ContainsFunc(e.Status.Components, func(c steading.ComponentStatus) bool { return c.State != steading.ComponentStopped }):
		return nil, fmt.Errorf("not all of its workloads have stopped: see kubectl steading why %s", r.name())
	}
	return e, nil
}

// deleteOriginal begins the deletion of the original, provided that the backup still has all of its data.
func (r *run) deleteOriginal(ctx context.Context, b moveBackup) error {
	if err := r.checkRestores(ctx, b); err != nil {
		return err
	}
	terminal.Sayf(r.Err, "Deleting the original; backup %s keeps its data", b.Export)
	return r.update(ctx, r.subject, func(e *steading.Environment) error {
		if !b.record.Matches(e) {
			return errChanged
		}
		return r.deleteUnchanged(ctx, e)
	})
}

func (r *run) deleteUnchanged(ctx context.Context, e *steading.Environment) error {
	ref := client.RefOf(e)
	ref.UID = e.UID
	ref.ResourceVersion = e.ResourceVersion
	return r.Caller.Delete(ctx, ref)
}

// skipLastBackup avoids a second backup of the same data. It follows the deletion, so that an interrupted move never leaves a claim that
// would later be deleted without a backup.
func (r *run) skipLastBackup(ctx context.Context, e *steading.Environment) {
	metadata := map[string]any{"uid": e.UID, "annotations": map[string]string{names.AnnotationSkipFinalExport: "true"}}
	_ = r.Caller.Patch(ctx, client.RefOf(e), map[string]any{"metadata": metadata}) // Ignore the error: the deletion then only takes longer.
}

func (r *run) awaitGone(ctx context.Context, e *steading.Environment, progress io.Writer) error {
	_, err := traceprint.AwaitSince(ctx, r.began, r.Caller, e, 0, progress, func(c *trace.Chain) bool { return c.Claim.GetUID() != e.UID })
	if kerrors.IsNotFound(err) {
		return nil
	}
	return err
}

// cancel returns the original to the state that it had before the move. It fails if the deletion has begun.
func (r *run) cancel(ctx context.Context) error {
	return r.update(ctx, r.subject, func(e *steading.Environment) error {
		switch {
		case e.DeletionTimestamp != nil:
			return errors.New("the original is being deleted")
		case move.RecordOf(e) == nil:
			return nil
		default:
			return r.setState(ctx, e, recordOf(e).State, nil)
		}
	})
}

// giveUp cancels a move that has failed before the deletion of the original. An interrupted move stays as it is, so that it can continue.
func (r *run) giveUp(ctx context.Context, cause error) error {
	if ctx.Err() != nil {
		return cause
	}
	if err := r.cancel(ctx); err != nil {
		return fmt.Errorf("the move of %s is unfinished: %w. It cannot be canceled (%w). To finish it: %s", r.name(), cause, err, r.command(r.On))
	}
	return fmt.Errorf("cannot move %s, so it stays on context %s: %w", r.name(), contextOf(r.subject), cause)
}

// stay handles an environment that is already on the requested context. That cancels an interrupted move.
func (r *run) stay(ctx context.Context, e *steading.Environment) error {
	if err := errors.Join(r.cancel(ctx), r.deleteProbe(ctx)); err != nil {
		return err
	}
	if isStoppedByMove(e) {
		terminal.Sayf(r.Err, "The unfinished move is canceled, and spec.state is %s again.", recordOf(e).State)
	}
	r.report(e, "is on")
	return nil
}

// howToCancel returns a line for an error message if an earlier run has stopped the environment, or "".
func (r *run) howToCancel(e *steading.Environment) string {
	if !isStoppedByMove(e) {
		return ""
	}
	return "\nAn earlier move has stopped the environment. To cancel that move: " + r.command(contextOf(e))
}
