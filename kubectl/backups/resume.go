package backups

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/kubectl/caller"
	"github.com/steading-dev/steading/kubectl/terminal"
)

// resumeWithin ends the wait for pods that neither start nor fail, such as those that no node takes.
const resumeWithin = 10 * time.Minute

// awaitResumed waits until the pause for holder has ended, so that the next command finds the environment running.
// What is done holds whatever becomes of this wait.
func awaitResumed(ctx context.Context, c *caller.Caller, e *steading.Environment, holder steading.Holder, done string, lines steps) {
	ctx, cancel := context.WithTimeout(ctx, resumeWithin)
	defer cancel()
	ref := caller.Ref{Resource: caller.Environments, Namespace: e.Namespace, Name: e.Name}
	_, err := follow(ctx, c, ref, lines, func(e *steading.Environment) progress {
		if pausedBy(e, holder) {
			return progress{Phase: phasePending, Message: done + "; waiting for the environment to resume"}
		}
		return progress{Phase: phaseComplete}
	})
	if err != nil {
		terminal.Sayf(lines.out, "The environment may still be paused: kubectl steading why %s", caller.NameOf(e))
	}
}

// pausedBy reports whether a holder pauses the environment. An earlier platform names no holder, so each of its pauses counts.
func pausedBy(e *steading.Environment, holder steading.Holder) bool {
	if by := e.Status.PausedBy; by != nil && *by != holder {
		return false
	}
	return e.Status.GetCondition(steading.ConditionPaused).Status == corev1.ConditionTrue
}
