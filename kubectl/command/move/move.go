// Package move implements the move command, which recreates an environment on another cluster from a backup.
//
// The command keeps no state of its own. Each run derives its first step from the claim and the TenantExports, so it may be killed at any
// point. The original is deleted only while it is unchanged since a verified backup, which provider-backup holds until the target runs.
package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/command/backups"
)

// Options holds the options of the move command.
type Options struct {
	terminal.Streams
	Caller *client.Client
	// Name is the environment, and On is the context to move it to.
	Name, On string
	// Yes skips the confirmation prompt on a terminal.
	Yes bool
	// Timeout limits the whole command. Zero means no limit.
	Timeout time.Duration
	Key     backups.Key
}

// A run holds the state of one run of the command.
type run struct {
	*Options
	// subject has the environment's namespace and name.
	subject *steading.Environment
	began   time.Time
	// key is the uploaded key of a backup that the platform cannot decrypt. keyInUse is true while a restore may read it.
	key      backups.TemporaryKey
	keyInUse bool
}

// Run moves the environment, or continues its move.
func (o *Options) Run(ctx context.Context) error {
	if o.On == "" {
		return terminal.UsageError("specify the context to move to with --on")
	}
	ctx, cancel := client.WithTimeout(ctx, o.Timeout)
	defer cancel()
	subject, err := o.Caller.BackupSource(ctx, o.Name)
	if err != nil {
		return err
	}
	r := &run{Options: o, subject: subject, began: time.Now()}
	err = r.resume(ctx)
	r.key.DeleteIf(ctx, !r.keyInUse)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("the move is unfinished (%w), and %s may be stopped. To finish the move: %s", ctx.Err(), r.name(), r.command(o.On))
	}
	return err
}

// resume runs the steps that the state of the cluster calls for.
func (r *run) resume(ctx context.Context) error {
	all, err := r.listBackups(ctx)
	if err != nil {
		return err
	}
	e := r.subject
	if e.UID == "" || e.DeletionTimestamp != nil {
		return r.afterDeletion(ctx, e, all)
	}
	target := all.startOf(e)
	if b := all.unfinished(); b != nil && target == nil && b.Status.UID != e.UID {
		terminal.Sayf(r.Err, "Warning: %s was created during an unfinished move, and does not have the data of that move. "+
			"To restore that data: kubectl steading clone %[1]s NEW --from %s", r.name(), b.Export)
	}
	// After the move has ended, the target has data of its own, even if its status was lost and reports an unfinished restore.
	arriving := target != nil && target.Status.MoveEndedAt == nil
	switch {
	case arriving && e.AwaitsRestore() && (r.isElsewhere(e) || restoreFailed(e)):
		return r.replaceTarget(ctx, e, *target)
	case arriving && !r.isElsewhere(e) && !isStoppedByMove(e):
		return r.awaitTarget(ctx, e, *target)
	case !r.isElsewhere(e):
		return r.stay(ctx, e)
	case gitops.ToolOf(e) != gitops.None:
		return r.stepsInGit(e)
	default:
		return r.moveOriginal(ctx, e, all)
	}
}

// moveOriginal runs all steps, for an environment that still has its data.
func (r *run) moveOriginal(ctx context.Context, e *steading.Environment, all moveBackups) error {
	if err := r.check(ctx, e); err != nil {
		return fmt.Errorf("cannot move %s: %w%s", r.name(), err, r.howToCancel(e))
	}
	if err := r.confirm(ctx, e); err != nil {
		return err
	}
	e, err := r.stop(ctx, e)
	if err != nil {
		return r.giveUp(ctx, err)
	}
	b, err := r.backUp(ctx, e, all)
	if err == nil {
		err = r.deleteOriginal(ctx, b)
	}
	if err != nil {
		return r.giveUp(ctx, err)
	}
	return r.recreate(ctx, e, b)
}

func (r *run) confirm(ctx context.Context, e *steading.Environment) error {
	r.Caller.AnnouncePerson(ctx, r.Err, e)
	if r.Yes || !terminal.Is(r.In) {
		return nil
	}
	yes, err := r.Confirm(ctx, fmt.Sprintf("Stop %s, and move it from %s to %s? Its URLs change, and files outside volumes are lost.", r.name(), contextOf(e), r.On))
	if err == nil && !yes {
		return errors.New("nothing was moved" + r.howToCancel(e))
	}
	return err
}

func (r *run) name() string { return client.NameOf(r.subject) }

func (r *run) command(on string) string { return "kubectl steading move " + r.name() + " --on " + on }

func (r *run) isElsewhere(e *steading.Environment) bool { return contextOf(e) != r.On }

// contextOf returns the context on which an environment is placed, or else the context that it requests, or "".
func contextOf(e *steading.Environment) string {
	switch {
	case e.Status.Context != nil:
		return e.Status.Context.Name
	case e.Spec.ContextRef != nil:
		return e.Spec.ContextRef.Name
	default:
		return ""
	}
}

// reread returns the current version of a claim. It fails if the claim was replaced.
func (r *run) reread(ctx context.Context, e *steading.Environment) (*steading.Environment, error) {
	now, err := client.Get[steading.Environment](ctx, r.Caller, client.RefOf(e))
	if err == nil && now.UID != e.UID {
		return nil, errors.New("the environment was deleted and created again")
	}
	return now, err
}
