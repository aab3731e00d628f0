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
	if e == nil || !settling.Is(e) {
		return e
	}
	if time.Since(e.Status.GetCondition(steading.ConditionDeployed).LastTransitionTime.Time) > time.Minute { // The platform is not responding.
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
		return !settling.Is(e) && (!isDeployed || isReady), nil
	})
	return e
}
