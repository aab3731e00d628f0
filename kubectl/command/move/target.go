package move

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	kerrors "k8s.io/apimachinery/pkg/api/errors"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/trace"
	"github.com/steading-dev/steading/internal/datagaps"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/cli/traceprint"
	"github.com/steading-dev/steading/kubectl/command/backups"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// afterDeletion continues a move whose original, or whose failed target, is being deleted or is gone. e has no UID if it is gone.
func (r *run) afterDeletion(ctx context.Context, e *steading.Environment, all moveBackups) error {
	b := all.unfinished()
	if b == nil || e.UID != "" && !b.record.Matches(e) && (all.startOf(e) == nil || !e.AwaitsRestore()) {
		return fmt.Errorf("cannot move %s: it was deleted. To restore it from a backup: kubectl steading clone %[1]s %s --on %s", r.name(), e.Name, r.On)
	}
	if later := all.find(func(other moveBackup) bool { return other.Status.Sealed() }); later.Status.UID != b.Status.UID {
		return fmt.Errorf("cannot finish the move of %s: backup %s is newer than the move's backup %s, and is of a later environment. "+
			"To restore one of them: kubectl steading clone %[1]s %[4]s --on %[5]s --from BACKUP", r.name(), later.Export, b.Export, e.Name, r.On)
	}
	if err := r.prepareTarget(ctx, *b); err != nil {
		return err
	}
	terminal.Sayf(r.Err, "Continuing the move of %s from %s", r.name(), b)
	return r.recreate(ctx, e, *b)
}

// replaceTarget starts again with a target whose restore has not finished. Such an environment has never run, so it has no data of its own.
func (r *run) replaceTarget(ctx context.Context, e *steading.Environment, b moveBackup) error {
	if err := r.prepareTarget(ctx, b); err != nil {
		return err
	}
	terminal.Sayf(r.Err, "Deleting the unfinished environment on context %s; backup %s keeps the data", contextOf(e), b.Export)
	err := r.update(ctx, e, func(now *steading.Environment) error {
		if !now.AwaitsRestore() {
			return fmt.Errorf("the restore of %s has just finished: run the command again", r.name())
		}
		return r.deleteUnchanged(ctx, now)
	})
	if err != nil {
		return err
	}
	return r.recreate(ctx, e, b)
}

// prepareTarget checks that the caller can create the target from the backup of an earlier run.
func (r *run) prepareTarget(ctx context.Context, b moveBackup) (err error) {
	if b.Person() != r.Caller.UserName(ctx) && r.Caller.InTeam(ctx, r.subject.Namespace) {
		return fmt.Errorf("%s belongs to another user: ask that user or an owner of the tenant to finish the move", r.name())
	}
	r.key, err = r.Key.UploadVerified(ctx, r.Streams, r.Caller, r.subject.Namespace, b.Backup)
	if err != nil {
		return err
	}
	if err := r.verify(b); err != nil {
		return fmt.Errorf("cannot finish the move of %s: %w", r.name(), err)
	}
	return nil
}

// recreate waits until the deleted claim is gone, and creates the target.
func (r *run) recreate(ctx context.Context, deleted *steading.Environment, b moveBackup) error {
	saved, err := b.Claim()
	if err != nil {
		return err
	}
	if deleted.UID == b.record.UID {
		r.skipLastBackup(ctx, deleted)
	}
	if deleted.UID != "" {
		if err := r.awaitGone(ctx, deleted, r.Err); err != nil {
			return r.unfinished(b, err)
		}
	}
	terminal.Sayf(r.Err, "Creating %s on context %s", r.name(), r.On)
	e := r.targetOf(saved.Spec, b.record, b.Export)
	r.keyInUse = true
	err = r.Caller.CreateOwn(ctx, e, func() error { return r.Caller.Create(ctx, client.RefOf(e), manifest.Of(e)) })
	if kerrors.IsAlreadyExists(err) {
		return fmt.Errorf("another environment has taken the name %s. Backup %s keeps the data. To restore it: kubectl steading clone %[1]s NEW --from %[2]s --on %s",
			r.name(), b.Export, r.On)
	}
	if err != nil {
		return r.unfinished(b, err)
	}
	return r.awaitTarget(ctx, e, b)
}

// awaitTarget waits until the target has its data and its requested state, and prints its URLs.
func (r *run) awaitTarget(ctx context.Context, e *steading.Environment, b moveBackup) error {
	arrived := func(c *trace.Chain) bool {
		e, _ = c.Claim.(*steading.Environment)
		return c.State.Urgency() == 0 && e.Status.GetCondition(steading.ConditionRestored).Status == corev1.ConditionTrue
	}
	last, err := traceprint.AwaitSince(ctx, r.began, r.Caller, e, 0, r.Err, func(c *trace.Chain) bool { return arrived(c) || c.Failed() || c.BundleRefused() })
	if err != nil {
		return r.unfinished(b, err)
	}
	if !arrived(last) {
		s := terminal.NewScreen(r.Err)
		s.Gap()
		traceprint.Why(s, last)
		return errors.Join(s.Flush(), r.unfinished(b, fmt.Errorf("it does not run on context %s", r.On)))
	}
	r.keyInUse = false
	if err := datagaps.Failure(e, e.Spec.From, datagaps.Of(e)); err != nil {
		return err
	}
	r.report(e, "moved to")
	return nil
}

// report prints where an environment is, and its URLs. A key that an earlier run has uploaded is then no longer needed.
func (r *run) report(e *steading.Environment, verb string) {
	if from := e.Spec.From; from != nil && !e.AwaitsRestore() && r.key.Secret == nil {
		r.key = backups.UploadedKey(r.Streams, r.Caller, e.Namespace, from.KeySecretRef)
	}
	terminal.Sayf(r.Out, "environment.%s/%s %s context %s", steading.Group, e.Name, verb, r.On)
	for _, a := range e.Status.Addresses {
		terminal.Sayf(r.Out, "%s: %s", a.Name, a.URL)
	}
}

// restoreFailed reports whether a claim waits for a restore that does not continue by itself.
func restoreFailed(e *steading.Environment) bool {
	reason := e.Status.GetCondition(steading.ConditionRestored).Reason
	return reason == steading.ReasonRestoreFailed || reason == steading.ReasonBundleRefused
}

// unfinished returns the error of a step after the deletion of the original.
func (r *run) unfinished(b moveBackup, cause error) error {
	return fmt.Errorf("the move of %s is unfinished: %w. Backup %s keeps the data. To try again on this or another context: %s",
		r.name(), cause, b.Export, r.command("CONTEXT"))
}
