// Package settling defines the last step of a rollout without ready checks: each new container listens, but has not yet run long enough to
// count as ready. Interactive commands return at this step. The condition Ready and the rollback still wait for the delay.
package settling

import (
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Message is the message of a Release, and of its environment's condition Deployed, during this step. Released plugins compare it, so it
// must not change.
const Message = "the containers are listening, and count as ready if they keep running for a few seconds"

// Is reports whether an environment's status shows this step.
func Is(e *steading.Environment) bool {
	c := e.Status.GetCondition(steading.ConditionDeployed)
	return c.Status == corev1.ConditionFalse && c.Reason == steading.ReasonRollingOut && c.Message == Message && e.DeletionTimestamp == nil
}
