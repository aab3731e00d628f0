package move

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	kerrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	"github.com/steading-dev/steading/apis/names"
	runtimev1 "github.com/steading-dev/steading/apis/runtime/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client"
	"github.com/steading-dev/steading/internal/client/draft"
	"github.com/steading-dev/steading/internal/client/power"
	"github.com/steading-dev/steading/internal/gitops"
	"github.com/steading-dev/steading/internal/move"
	"github.com/steading-dev/steading/kubectl/cli/terminal"
	"github.com/steading-dev/steading/kubectl/project/manifest"
)

// planTimeout is how long admission may take to answer.
const planTimeout = 2 * time.Minute

// check returns an error if the move would lose data, or would fail after the deletion of the original. It does not change the environment.
func (r *run) check(ctx context.Context, e *steading.Environment) error {
	if err := r.checkState(e); err != nil {
		return err
	}
	if err := r.checkPermissions(ctx, e); err != nil {
		return err
	}
	if err := r.deleteProbe(ctx); err != nil { // A killed run may have left it, and it counts against the plan.
		return err
	}
	if err := r.checkAdmission(ctx, e); err != nil {
		return err
	}
	terminal.Say(r.Err, "Checking that a backup includes all data")
	found, err := r.Caller.CheckBackup(ctx, e)
	if err != nil {
		return fmt.Errorf("a move needs a backup: %w", err)
	}
	if lost := move.Losses(found.NotIncluded, power.Stopped(e)); len(lost) > 0 {
		return r.omits(lost)
	}
	r.key, err = r.Key.UploadVerified(ctx, r.Streams, r.Caller, e.Namespace, found)
	if err != nil {
		return err
	}
	return r.probeTarget(ctx, e)
}

func (r *run) checkState(e *steading.Environment) error {
	switch {
	case e.Annotations[names.AnnotationProtected] == "true":
		return fmt.Errorf("it is protected, and a move deletes the original after a backup. To remove the protection: kubectl annotate environment %s -n %s %s-",
			e.Name, e.Namespace, names.AnnotationProtected)
	case e.Spec.Builder != nil:
		return errors.New("it is a builder, which has only a cache. Delete it: the next build creates another")
	case e.Status.Phase == steading.EnvironmentExpired:
		return fmt.Errorf("it has expired. To restore its last backup: kubectl steading clone %s NEW --on %s", r.name(), r.On)
	case e.Status.Context == nil:
		return errors.New("it is not placed, so it has no data. Set spec.contextRef.name with kubectl edit")
	case e.Status.Context.Outage != nil:
		return fmt.Errorf("context %s is unreachable. Wait for it, or copy an earlier backup: kubectl steading clone %s NEW --from BACKUP --on %s", contextOf(e), r.name(), r.On)
	case e.AwaitsRestore():
		return fmt.Errorf("its restore has not finished, so a backup would not have its data. See kubectl steading why %s", r.name())
	case e.Spec.State == steading.StatePlanned:
		return errors.New("it is Planned, and a move would apply the plan. Set spec.state to Running or Stopped first")
	case e.Status.Phase == steading.EnvironmentPending, power.CheckRollback(e) != nil:
		return fmt.Errorf("its last change was refused or rolled back, so its claim does not match its data. Correct the claim first: see kubectl steading why %s", r.name())
	default:
		return nil
	}
}

// checkPermissions tries the deletion of the original and the creation of the target as dry runs. The API server reports that the name is
// taken only after all admission policies have accepted the claim.
func (r *run) checkPermissions(ctx context.Context, e *steading.Environment) error {
	if err := r.Caller.DeleteEnvironment(ctx, e, client.DeleteOptions{DryRun: client.DryRunServer}); err != nil {
		return err
	}
	target, ref := r.targetOf(e.Spec, recordOf(e), names.MoveExport(e.Name, time.Now())), client.RefOf(e)
	ref.DryRun = true
	err := r.Caller.CreateOwn(ctx, target, func() error { return r.Caller.Create(ctx, ref, manifest.Of(target)) })
	if err != nil && !kerrors.IsAlreadyExists(err) {
		return fmt.Errorf("you could not create it again: %w", err)
	}
	return nil
}

func (r *run) checkAdmission(ctx context.Context, e *steading.Environment) error {
	terminal.Sayf(r.Err, "Checking that context %s accepts %s", r.On, r.name())
	planned := e.DeepCopy()
	planned.TakeUpdates()
	planned.Spec.ContextRef = &steading.ContextReference{Name: r.On}
	result, err := draft.EvaluateMove(ctx, r.Caller, planned, planTimeout)
	if err == nil && !result.Verdict.Admitted {
		return errors.New(strings.NewReplacer("in spec.contextRef.name", "with --on", ", or omit spec.contextRef", "").Replace(result.Verdict.Message))
	}
	return err
}

// omits returns the error for a backup that does not have all data.
func (r *run) omits(lost []runtimev1.Omission) error {
	var lines []string
	for _, o := range lost {
		lines = append(lines, "  "+o.Name+": "+o.Message)
	}
	return fmt.Errorf("the backup of the stopped environment would omit data:\n%s\nRemove that data first; a stop discards what is only in memory. "+
		"To copy the rest instead: kubectl steading clone %s NEW --on %s", strings.Join(lines, "\n"), r.name(), r.On)
}

// stepsInGit returns the refusal for a claim that git manages, which has the steps of a move.
func (r *run) stepsInGit(e *steading.Environment) error {
	return fmt.Errorf(`cannot move %[1]s: it is managed in git, and %[2]s would undo the move. Nothing was changed. To move it:
  1. Commit spec.state: Stopped, and wait until it has stopped.
  2. Run: kubectl steading backup %[1]s --name %[3]s
     Continue only if the backup is complete, and lists no data as not included. That backup keeps the data.
  3. Remove the claim from git, and wait until it is deleted.
  4. Add the claim again, with its earlier spec.state, spec.contextRef: {name: %[4]s} and spec.from: {export: %[3]s}.
Files that match a volume's option exclude are lost, retained volumes stay only in the backup, and afterRestore hooks run as for a clone`, r.name(), gitops.ToolOf(e), e.Name+"-to-"+r.On, r.On)
}

// checkRestores returns an error if a restore may have changed the data of the stopped environment after its backup was requested.
func (r *run) checkRestores(ctx context.Context, b moveBackup) error {
	restores, err := client.List[backupv1.TenantRestore](ctx, r.Caller, client.Ref{Resource: client.TenantRestores, Namespace: r.subject.Namespace})
	if err != nil {
		return err
	}
	for _, x := range restores {
		end := x.Status.CompletedAt
		concerns := x.Spec.All != nil || x.Spec.Environment == r.subject.Name
		if concerns && (!x.Status.Phase.Final() || end != nil && !end.Before(&metav1.Time{Time: b.requested})) {
			return fmt.Errorf("restore %s may have changed the data after backup %s: move it again when that restore has finished", x.Name, b.Export)
		}
	}
	return nil
}
