package trace

import (
	"slices"
	"time"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/internal/claimstatus"
	"github.com/steading-dev/steading/internal/client"
)

// Health is the state of a claim including its minor conditions, which the state of a [Summary] ignores. For example, an environment whose
// port is closed has a good Summary, but is not healthy.
type Health struct {
	State State
	// Cause is nil if the claim is neither waiting nor failing.
	Cause *Cause
}

// Explain returns the health of a claim, with the cause that [Read] finds if it can read nothing but the claim. It sends no request.
func Explain(claim client.Claim) Health {
	c, conditions := newChain(claim)
	c.Root.Parts = slices.Clone(conditions)
	if e, ok := claim.(*steading.Environment); ok {
		c.services(e)
		c.components(e)
	}
	c.explain(conditions)
	if c.Cause == nil || c.Cause.IsNote() {
		return Health{State: c.State}
	}
	if c.Cause.State.Urgency() > c.State.Urgency() {
		c.State = c.Cause.State
	}
	return Health{State: c.State, Cause: c.Cause}
}

// newChain returns a chain that has only its summary and its root, and the parts for the claim's conditions.
func newChain(claim client.Claim) (Chain, []Part) {
	s, status := summarize(claim)
	conditions := addPendingAdmission(claim, s, conditionParts(status, claim.GetDeletionTimestamp() != nil))
	if i := slices.IndexFunc(conditions, func(p Part) bool { return p.Name == string(steading.ConditionDeployed) }); i >= 0 && checkIsOverdue(claim) {
		conditions[i].State = Broken
	}
	root := Part{Kind: s.Kind, Namespace: claim.GetNamespace(), Name: s.Name, State: s.State, Reason: s.Phase}
	return Chain{Summary: s, Claim: claim, Root: root}, conditions
}

// explain sets the chain's cause, once its parts are complete. The commands, the web UI and the MCP tools all show this cause.
func (c *Chain) explain(conditions []Part) {
	_, status := summarize(c.Claim)
	if processed := status.GetCondition(steading.ConditionProcessed); processed.Reason == steading.ReasonNotProcessed && c.Claim.GetDeletionTimestamp() == nil {
		c.setUnprocessed(processed.Message)
		return
	}
	c.Cause = causeOf(c.Summary, conditions, c.Root)
	if c.blameOutage() || c.Cause == nil {
		return
	}
	c.Cause.Since = waitingSince(c.Claim, status.GetCondition(xpv2.ConditionType(worstCondition(c.Summary, conditions).Name)))
	if e, ok := c.Claim.(*steading.Environment); ok {
		blameQuota(c.Cause, e)
		adviseOnRestore(c.Cause, e.Status)
		adviseOnRollback(c.Cause, c.Summary, e.Status)
	}
	c.Cause.Activity = activityOf(c.Cause, c.Summary)
	c.Cause.Action = claimstatus.ActionFor(xpv2.ConditionReason(c.Cause.Reason), c.Cause.State == Waiting)
	c.Cause.Actor = actorFor(c.Cause, c.Claim)
	c.Cause.Log = logFor(c.Cause, c.Claim)
}

// blameQuota replaces a wait without a specific cause if the tenant's quota blocks the environment's start. No condition reports that.
func blameQuota(cause *Cause, e *steading.Environment) {
	unspecific := cause.Reason == "" || cause.Reason == string(steading.ReasonRollingOut)
	if s := e.Status.Schedule; s.Is(steading.ScheduleWaitingForRoom) && cause.State == Waiting && unspecific &&
		e.Spec.State != steading.StateStopped && e.DeletionTimestamp == nil {
		*cause = Cause{State: Waiting, Reason: string(s.State), Message: s.Message, Since: s.Since.Time, Path: cause.Path[:1]}
	}
}

// waitingSince returns when a claim's most urgent condition changed, or when the claim was last written or deleted.
func waitingSince(claim client.Claim, worst xpv2.Condition) time.Time {
	switch deleted := claim.GetDeletionTimestamp(); {
	case deleted != nil:
		return deleted.Time
	case awaitsResult(claim), isNew(claim): // The conditions are about an earlier spec.
		return processingDeadline(claim).Add(-claimstatus.ProcessingTimeout)
	case worst.LastTransitionTime.IsZero() && isInitialRollout(claim):
		return claim.GetCreationTimestamp().Time
	default:
		return worst.LastTransitionTime.Time
	}
}

// IsNote reports whether the cause leaves a claim healthy. A platform without a certificate issuer serves every URL with plain HTTP, and
// counting that would mark all its environments as broken.
func (c *Cause) IsNote() bool { return c.Reason == string(steading.ReasonNoCertificate) }
