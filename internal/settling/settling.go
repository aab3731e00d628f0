// Package settling defines the last step of a rollout, at which interactive commands return. The condition Ready and the rollback still wait
// for its end.
//
// Without ready checks, each new container listens, but has not yet run long enough to count as ready. With them, the new pods are ready,
// but the claim's status does not say so yet.
package settling

import (
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
)

// Message is the message of a Release, and of its environment's condition Deployed, while containers without a ready check settle.
// Released plugins compare it, so it must not change.
const Message = "the containers are listening, and count as ready if they keep running for a few seconds"

// Is reports whether an environment's status shows that containers without a ready check settle.
func Is(e *steading.Environment) bool {
	return RollsOut(e) && e.Status.GetCondition(steading.ConditionDeployed).Message == Message
}

// RollsOut reports whether an environment's status shows a rollout that progresses normally.
func RollsOut(e *steading.Environment) bool {
	c := e.Status.GetCondition(steading.ConditionDeployed)
	return c.Status == corev1.ConditionFalse && c.Reason == steading.ReasonRollingOut && e.DeletionTimestamp == nil
}
