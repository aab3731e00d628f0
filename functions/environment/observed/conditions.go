package observed

import (
	"slices"

	xpv2 "github.com/crossplane/crossplane/apis/v2/core/v2"

	steading "github.com/steading-dev/steading/apis/v1alpha1"
	"github.com/steading-dev/steading/functions/compose"
)

// Had reports whether the composite already has a condition of type t. Crossplane never removes a condition once it is set.
func (e *Environment) Had(t xpv2.ConditionType) bool { return e.Status.GetCondition(t).Reason != "" }

// ProblemCondition returns a condition that is False while there is a problem, and True afterward. It returns no condition for a claim
// that never had the problem.
func (e *Environment) ProblemCondition(t xpv2.ConditionType, reason xpv2.ConditionReason, problem string) []xpv2.Condition {
	switch {
	case problem != "":
		return []xpv2.Condition{compose.False(t, reason, problem)}
	case e.Had(t):
		return []xpv2.Condition{compose.True(t, steading.ReasonCurrent, "")}
	default:
		return nil
	}
}

// InProgress reports whether a child's reason only indicates that its provider is still working.
func InProgress(reason string) bool {
	return slices.Contains([]xpv2.ConditionReason{steading.ReasonExposing, steading.ReasonIssuing, steading.ReasonRollingOut}, xpv2.ConditionReason(reason))
}

// FalseCondition returns a False condition. If the reason is [InProgress] and the child's last reconcile failed, its error replaces the
// message.
func FalseCondition(t xpv2.ConditionType, child compose.Conditioned, reason, message string) xpv2.Condition {
	if synced, failed := compose.Failure(child); failed && synced.Message != "" && InProgress(reason) {
		message = synced.Message
	}
	return compose.False(t, xpv2.ConditionReason(reason), message)
}
