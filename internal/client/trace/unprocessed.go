package trace

import (
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"
	corev1 "k8s.io/api/core/v1"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
)

// confirmation is how long [Follow] must have seen a change wait before it trusts the claim's timestamps. They do not record every change,
// and this computer's clock may be ahead.
const confirmation = 3 * time.Second

// reasonFatalError is the reason that Crossplane gives all conditions while it cannot call the composition function.
const reasonFatalError xpv2.ConditionReason = "FatalError"

// Unprocessed reports whether the cause is a component of the platform that does not process the claim's last change.
func (c *Chain) Unprocessed() bool {
	return c.Cause != nil && c.Cause.Reason == string(steading.ReasonNotProcessed)
}

// setUnprocessed replaces the cause, which describes an earlier spec or progress that is not happening. The message contains the remedy.
func (c *Chain) setUnprocessed(message string) {
	root := c.Root
	root.Parts = nil
	c.Cause = &Cause{
		State: Waiting, Reason: string(steading.ReasonNotProcessed), Message: message, Actor: ActorOperator, Action: claimstatus.ActionFollowAdvice, Path: []Part{root},
	}
}

// MayBeUnprocessed reports whether a claim may have waited too long for Crossplane or the composition function. Only [Follow] can confirm
// that.
func MayBeUnprocessed(claim client.Claim) bool {
	return (awaitsResult(claim) || isNew(claim)) && !time.Now().Before(processingDeadline(claim))
}

// isNew reports whether the composition function has not reported on a claim yet.
func isNew(claim client.Claim) bool {
	_, status := summarize(claim)
	return !slices.ContainsFunc(status.Conditions, func(c xpv2.Condition) bool {
		return c.Type != xpv2.TypeSynced && (c.Type != xpv2.TypeReady || c.Status == corev1.ConditionTrue)
	})
}

// processingDeadline returns when a change that the status does not reflect is overdue. A write to the status postpones the deadline,
// unless it reports that the function cannot be called.
func processingDeadline(claim client.Claim) time.Time {
	_, status := summarize(claim)
	last := claim.GetCreationTimestamp().Time
	failing := slices.ContainsFunc(status.Conditions, func(c xpv2.Condition) bool { return c.Reason == reasonFatalError })
	for _, entry := range claim.GetManagedFields() {
		if entry.Time != nil && entry.Time.After(last) && (entry.Subresource == "" || !failing) {
			last = entry.Time.Time
		}
	}
	return last.Add(claimstatus.ProcessingTimeout)
}

// A changeTimer detects a change that Crossplane or the composition function does not process. The status cannot report that, because
// these components write it.
type changeTimer struct {
	// seen is when the change was first seen waiting, or zero.
	seen time.Time
}

// update must be called with each chain. It sets the chain's cause if the change is overdue. Otherwise it returns the time until the change
// becomes overdue, or zero if no change is waiting.
func (t *changeTimer) update(c *Chain, now time.Time) time.Duration {
	if !awaitsFunction(c) {
		t.seen = time.Time{}
		return 0
	}
	if t.seen.IsZero() {
		t.seen = now
	}
	if left := max(processingDeadline(c.Claim).Sub(now), t.seen.Add(confirmation).Sub(now)); left > 0 {
		return left
	}
	c.setUnprocessed(claimstatus.NotProcessedMessage("the platform"))
	return 0
}

// awaitsFunction reports whether the status neither reflects the claim's last change nor explains why.
func awaitsFunction(c *Chain) bool {
	_, status := summarize(c.Claim)
	explained := c.Unprocessed() || StateOf(status.GetCondition(xpv2.TypeSynced)) == Broken ||
		status.GetCondition(steading.ConditionPaused).Status == corev1.ConditionTrue ||
		status.GetCondition(steading.ConditionDefinitionsCurrent).Status == corev1.ConditionFalse
	return (c.Behind || isNew(c.Claim)) && !explained && c.Claim.GetDeletionTimestamp() == nil
}
