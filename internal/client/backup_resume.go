package client

import (
	"context"
	"errors"
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	backupv1 "github.com/steading-dev/steading/apis/backup/v1alpha1"
	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/client/display"
)

// resumeWithin limits the wait for pods that neither start nor fail, such as unschedulable pods.
const resumeWithin = 10 * time.Minute

// reportWithin limits the wait for a claim's status after a failed refresh.
const reportWithin = time.Minute

// dataKeptLag is how long the condition DataKept may describe an earlier restore after the pause has ended.
const dataKeptLag = 5 * time.Second

// AwaitResumed waits until the given backup or restore no longer pauses the environment, so that the next command finds the environment
// running. The finished backup or restore is valid regardless of the outcome of this wait.
func (c *Client) AwaitResumed(ctx context.Context, e *steading.Environment, holder steading.Holder, done string, lines Steps) {
	ctx, cancel := context.WithTimeout(ctx, resumeWithin)
	defer cancel()
	ref := Ref{Resource: Environments, Namespace: e.Namespace, Name: e.Name}
	// An environment with a lost volume or an unfinished refresh is stopped, and starts only after the restore has released its pause. In
	// that case, also wait for the start.
	restored, stopped := holder.Kind == "TenantRestore", awaitsData(e)
	last, err := follow(ctx, c, ref, lines, func(e *steading.Environment) backupv1.Progress {
		stopped = stopped || awaitsData(e)
		if pausedBy(e, holder) || restored && stopped && starts(e) {
			return backupv1.Progress{Phase: backupv1.Pending, Message: done + "; waiting for the environment to resume"}
		}
		return backupv1.Progress{Phase: backupv1.Complete}
	})
	switch {
	case err != nil:
		display.Sayf(lines.out, "The environment may still be paused. To see the cause: kubectl steading why %s", NameOf(e))
	case restored && isPartlyRestored(last) && c.staysPartlyRestored(ctx, ref):
		display.Sayf(lines.out, "An earlier restore has left other data incomplete. To see the remedies: kubectl steading why %s", NameOf(e))
	case restored && stopped && !isReady(last):
		display.Sayf(lines.out, "The environment is not running yet. To see the cause: kubectl steading why %s", NameOf(e))
	}
}

// staysPartlyRestored reports whether a claim still reports an unfinished restore after [dataKeptLag].
func (c *Client) staysPartlyRestored(ctx context.Context, ref Ref) bool {
	return errors.Is(Await(ctx, dataKeptLag, func(ctx context.Context) (bool, error) {
		e, err := Get[steading.Environment](ctx, c, ref)
		return err == nil && !isPartlyRestored(e), nil
	}), ErrTimeout)
}

func isPartlyRestored(e *steading.Environment) bool {
	return e.Status.GetCondition(steading.ConditionDataKept).Reason == steading.ReasonRestoreUnfinished
}

// AwaitKeptStopped waits until the claim reports that the given refresh has failed, so that why prints the remedies.
func (c *Client) AwaitKeptStopped(ctx context.Context, e *steading.Environment, holder steading.Holder, lines Steps) {
	ctx, cancel := context.WithTimeout(ctx, reportWithin)
	defer cancel()
	ref := Ref{Resource: Environments, Namespace: e.Namespace, Name: e.Name}
	// Ignore the error: the caller reports the failed refresh.
	_, _ = follow(ctx, c, ref, lines, func(e *steading.Environment) backupv1.Progress {
		if pausedBy(e, holder) || !awaitsData(e) {
			return backupv1.Progress{Phase: backupv1.Pending, Message: "the refresh has failed; waiting for the environment to stop"}
		}
		return backupv1.Progress{Phase: backupv1.Complete}
	})
}

// AwaitsRefresh reports whether an unfinished refresh keeps an environment stopped that should run. Such an environment cannot receive
// files or be backed up, but it accepts the claim that corrects its hook.
func AwaitsRefresh(e *steading.Environment) bool {
	return e.Status.Phase == steading.EnvironmentFailed && e.Status.Power == steading.PowerStopped && isPartlyRestored(e)
}

func awaitsData(e *steading.Environment) bool {
	reason := e.Status.GetCondition(steading.ConditionDataKept).Reason
	return reason == steading.ReasonVolumeLost || reason == steading.ReasonRestoreUnfinished && e.Status.Power == steading.PowerStopped
}

func isReady(e *steading.Environment) bool {
	return e.Status.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue
}

// starts reports whether an environment is progressing toward Ready, with no failure or rejection.
func starts(e *steading.Environment) bool {
	failed := func(c steading.ComponentStatus) bool {
		return c.State == steading.ComponentFailed || c.State == steading.ComponentRolledBack
	}
	refused := e.Status.GetCondition(steading.ConditionAdmitted).Status == corev1.ConditionFalse
	return !isReady(e) && !refused && e.Status.Phase != steading.EnvironmentFailed && e.Status.Rollback == nil &&
		!slices.ContainsFunc(e.Status.Components, failed)
}

// pausedBy reports whether holder pauses the environment. At the end of a pause, Crossplane removes the holder before it changes the
// condition, so a pause without a holder still counts.
func pausedBy(e *steading.Environment, holder steading.Holder) bool {
	if by := e.Status.PausedBy; by != nil && *by != holder {
		return false
	}
	return e.Status.GetCondition(steading.ConditionPaused).Status == corev1.ConditionTrue
}
