package client

import (
	"context"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/settling"
)

// settleTimeout limits the wait of [Client.Settled]. It is twice the longest delay before a container counts as ready.
const settleTimeout = 10 * time.Second

// Settled returns e. If an earlier command has returned before e was ready, as package settling describes, Settled waits for the end of
// that rollout and returns the later claim. The next command then sees the rollout's result, and a failing change is rolled back to it.
func (c *Client) Settled(ctx context.Context, e *steading.Environment) *steading.Environment {
	if e == nil || !settling.RollsOut(e) {
		return e
	}
	if time.Since(e.Status.GetCondition(steading.ConditionDeployed).LastTransitionTime.Time) > time.Minute { // The platform is not responding.
		return e
	}
	if !c.isSettling(ctx, e) {
		return e
	}
	// Ignore the error: the caller continues with the last claim, as during any other rollout.
	_ = Await(ctx, settleTimeout, func(ctx context.Context) (bool, error) {
		now, err := Get[steading.Environment](ctx, c, RefOf(e))
		if err != nil || now.UID != e.UID {
			return true, err
		}
		e = now
		// Crossplane writes the phase, the conditions and Ready separately.
		isDeployed := e.Status.GetCondition(steading.ConditionDeployed).Status == corev1.ConditionTrue
		isReady := e.Status.GetCondition(xpv2.TypeReady).Status == corev1.ConditionTrue && e.Status.Phase == steading.EnvironmentRunning
		return !c.isSettling(ctx, e) && (!isDeployed || isReady), nil
	})
	return e
}

// isSettling reports whether an environment's rollout is at its last step. It reads the pods only during a change of a stack.
func (c *Client) isSettling(ctx context.Context, e *steading.Environment) bool {
	if settling.Is(e) {
		return true
	}
	if !settling.RollsOut(e) || len(e.Spec.Services) == 0 || e.Status.ObservedGeneration == 0 || e.Status.Namespace == "" {
		return false
	}
	pods, _ := List[*corev1.Pod](ctx, c, Ref{Resource: Pods, Namespace: e.Status.Namespace}) // No command returns early without access to them.
	return settling.StatusLags(e, pods)
}
