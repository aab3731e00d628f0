package lifecycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/display"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/kubectl/cli/applyenv"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
)

// Delete holds the options of the delete command.
type Delete struct {
	applyenv.Writer
	Names []string
	// Yes skips the confirmation prompt on a terminal.
	Yes bool
	// Force also deletes an environment that git manages.
	Force          bool
	IgnoreNotFound bool
	// SkipBackup skips the final backup, even for a deletion that is already in progress.
	SkipBackup bool
	// StopTimeout, if set, is how many seconds the containers may take to exit.
	StopTimeout *int
	// UID, if set, restricts the deletion to that environment. Run returns [ErrReplaced] if the name no longer refers to it.
	UID types.UID
}

// ErrReplaced means that an environment was created, deleted or replaced after the caller had read its name. Nothing was deleted.
var ErrReplaced = errors.New("the environment has just been replaced or deleted")

// Run deletes the environments, and waits until they are gone. If any name cannot be resolved, it deletes none of them.
func (o *Delete) Run(ctx context.Context) error {
	if len(o.Names) == 0 {
		return terminal.UsageError("give a name, as NAME or TENANT/NAME")
	}
	if o.Force {
		o.Caller.OverrideGit()
	}
	all, err := o.find(ctx)
	if err != nil || len(all) == 0 {
		return err
	}
	for _, e := range all {
		o.Caller.AnnouncePerson(ctx, o.Err, e)
	}
	if err := o.confirm(ctx, all); err != nil {
		return err
	}
	for _, e := range all {
		if err := o.delete(ctx, e); err != nil {
			return err
		}
	}
	waiting, cancel := client.WithTimeout(ctx, o.Timeout) // All deletions share the timeout.
	defer cancel()
	for _, e := range all {
		if err := o.awaitGone(waiting, e); err != nil {
			return err
		}
		if err := o.Report(e, "deleted"); err != nil {
			return err
		}
		o.printRestoreCommand(ctx, e)
	}
	return nil
}

// BacksUp reports whether the environment gets a final backup.
func (o *Delete) BacksUp(e *steading.Environment) bool {
	return client.GetsFinalBackup(e) && !o.SkipBackup
}

func (o *Delete) delete(ctx context.Context, e *steading.Environment) error {
	if err := o.stopWithTimeout(ctx, e); err != nil {
		return err
	}
	if err := o.Caller.DeleteEnvironment(ctx, e, client.DeleteOptions{SkipBackup: o.SkipBackup, DryRun: o.DryRun}); err != nil {
		if _, now := o.find(ctx); errors.Is(now, ErrReplaced) { // The API server has enforced the UID.
			return now
		}
		return err
	}
	if o.BacksUp(e) && !o.IsDryRun() {
		terminal.Sayf(o.Err, "%s gets a final backup, which is kept for %s.", client.NameOf(e), e.Status.KeepDeleted)
	}
	return nil
}

// stopWithTimeout stops a running environment if there is a stop timeout, because a deletion uses the grace periods of the pods.
func (o *Delete) stopWithTimeout(ctx context.Context, e *steading.Environment) error {
	if o.StopTimeout == nil || o.IsDryRun() || e.DeletionTimestamp != nil || e.Status.Power != steading.PowerRunning {
		return nil
	}
	if o.BacksUp(e) {
		terminal.Say(o.Err, "Note: -t does not apply, because the services keep running for the final backup. To skip the backup, pass --skip-backup.")
		return nil
	}
	w := o.Writer
	w.Wait = true // Otherwise the deletion would overtake the stop.
	_, err := w.Switch(ctx, e, power.Change{State: steading.StateStopped, StopTimeout: o.StopTimeout}, nil)
	return err
}

// printRestoreCommand prints the command that restores the deleted environment, if it has a backup.
func (o *Delete) printRestoreCommand(ctx context.Context, e *steading.Environment) {
	clone := "kubectl steading clone " + trace.Summarize(e).Argument() + " " + e.Name
	switch {
	case o.IsDryRun():
	case !o.Wait && !o.SkipBackup && o.printAwaitedBackup(ctx, e):
		terminal.Say(o.Err, "To restore the environment after deletion: "+clone)
	case !o.Wait && o.BacksUp(e):
		// The period of the final backup starts later, when that backup is taken.
		terminal.Sayf(o.Err, "The environment can be restored until at least %s.", display.Date(time.Now().Add(e.Status.KeepDeleted.Duration())))
		terminal.Say(o.Err, "To restore the environment after deletion: "+clone)
	default:
		all, _ := o.Caller.ListBackups(ctx, client.Scope{Namespaces: []string{e.Namespace}}, e.Name) // Ignore the error: the deletion has succeeded.
		own := client.OwnBackups(all, e)
		if b, err := client.NewestOf(own, e); err == nil {
			o.printRestorePeriod(e, b, own)
			terminal.Sayf(o.Err, "To restore the environment from %s: %s --from %s", b, clone, b.Export)
		} else if b, err := client.NewestOf(all, e); err == nil {
			terminal.Sayf(o.Err, "This environment has no backup of its own. To restore an earlier environment with the same name from %s: %s --from %s", b, clone, b.Export)
		}
	}
}

// printAwaitedBackup names an unfinished backup that a user has requested, and reports whether there is one.
func (o *Delete) printAwaitedBackup(ctx context.Context, e *steading.Environment) bool {
	all, err := o.Caller.ListBackups(ctx, client.Scope{Namespaces: []string{e.Namespace}}, e.Name)
	i := slices.IndexFunc(all, func(b client.Backup) bool {
		return !b.Phase.Final() && cmp.Or(b.Trigger, backupv1.TriggerRequest) == backupv1.TriggerRequest
	})
	if err != nil || i < 0 {
		return false
	}
	terminal.Sayf(o.Err, "The deletion waits for backup %s.", all[i].Export)
	return true
}

// printRestorePeriod prints until when the deleted environment can be restored from its newest backup, and whether an older one lasts longer.
func (o *Delete) printRestorePeriod(e *steading.Environment, newest client.Backup, all []client.Backup) {
	now := time.Now()
	until := newest.EndAfterDeletion(now)
	if until.IsZero() {
		terminal.Say(o.Err, "The environment can be restored until an operator deletes its backups.")
		return
	}
	terminal.Sayf(o.Err, "The environment can be restored until %s.", display.Date(until))
	if client.AnyOutlasts(all, until, now) {
		terminal.Say(o.Err, "An older backup is kept longer: kubectl steading backups "+trace.Summarize(e).Argument())
	}
}

func (o *Delete) find(ctx context.Context) ([]*steading.Environment, error) {
	var all []*steading.Environment
	for _, name := range o.Names {
		switch e, err := o.Caller.Environment(ctx, name); {
		case o.UID != "" && (errors.As(err, new(*client.NotFoundError)) || err == nil && e.UID != o.UID):
			return nil, ErrReplaced
		case o.IgnoreNotFound && errors.As(err, new(*client.NotFoundError)):
		case err != nil:
			return nil, err
		case e.DeletionTimestamp == nil && e.Annotations[names.AnnotationProtected] == "true":
			return nil, fmt.Errorf("cannot delete %s: it is protected. To remove the protection: kubectl annotate environment %s -n %s %s-",
				client.NameOf(e), e.Name, e.Namespace, names.AnnotationProtected)
		case !o.Force && gitops.CheckDelete(e) != nil:
			return nil, fmt.Errorf("cannot delete %s: %w", client.NameOf(e), gitops.SuggestForce(gitops.CheckDelete(e)))
		case !slices.ContainsFunc(all, func(other *steading.Environment) bool { return other.UID == e.UID }):
			all = append(all, e)
		}
	}
	return all, nil
}

// confirm prompts for confirmation on a terminal. Like kubectl delete, it does not prompt in a script.
func (o *Delete) confirm(ctx context.Context, all []*steading.Environment) error {
	if o.Yes || o.IsDryRun() || !terminal.Is(o.In) {
		return nil
	}
	var doomed []string
	for _, e := range all {
		doomed = append(doomed, trace.Summarize(e).Argument())
	}
	question := "Delete " + strings.Join(doomed, ", ") + ", with the home and all other volumes?"
	if !slices.ContainsFunc(all, func(e *steading.Environment) bool { return !o.BacksUp(e) }) {
		question = "Back up and delete " + strings.Join(doomed, ", ") + "?"
	}
	yes, err := o.Confirm(ctx, question)
	if err == nil && !yes {
		return errors.New("nothing was deleted")
	}
	return err
}

// awaitGone waits until the environment is deleted. If the deletion is blocked, it shows the blocker and keeps waiting, because most
// blockers resolve on their own.
func (o *Delete) awaitGone(ctx context.Context, e *steading.Environment) error {
	if !o.Waits() {
		return nil
	}
	_, err := traceprint.Await(ctx, o.Caller, e, o.Timeout, o.Err, func(c *trace.Chain) bool { return c.Claim.GetUID() != e.UID })
	if kerrors.IsNotFound(err) {
		return nil
	}
	return err
}
